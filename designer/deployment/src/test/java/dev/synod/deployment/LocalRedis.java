package dev.synod.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.Program;
import dev.synod.fixtures.RedisProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real Redis server with a generated configuration, and the application's user as its client. */
public final class LocalRedis {

  private static final String PASSWORD = "secret";

  private final Loopback loopback = Loopback.of(List.of("redis-1"), 6379);

  /** Sends one command as the service, and returns its answer: errors begin with a hyphen. */
  public String ask(String... words) throws IOException {
    String commands = command("AUTH", "service", PASSWORD) + command(words);
    try (Socket socket = new Socket(loopback.in("redis-1"), 6379);
        BufferedReader answer =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      socket.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
      assertThat(read(answer)).isEqualTo("OK");
      return read(answer);
    }
  }

  private static String command(String... words) {
    StringBuilder command = new StringBuilder("*%d\r\n".formatted(words.length));
    for (String word : words) {
      command.append("$%d\r\n%s\r\n".formatted(word.getBytes(StandardCharsets.UTF_8).length, word));
    }
    return command.toString();
  }

  private static String read(BufferedReader answer) throws IOException {
    String line = answer.readLine();
    return switch (line.charAt(0)) {
      case '-' -> line;
      case '$' -> line.equals("$-1") ? "" : answer.readLine();
      case '*' -> {
        List<String> items = new ArrayList<>();
        for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
          items.add(read(answer));
        }
        yield String.join(" ", items);
      }
      default -> line.substring(1);
    };
  }

  /** Without TLS, which this build of Redis does not have. */
  public Program start(Path folder, String configuration, String... options) throws IOException {
    Path settings = folder.resolve("redis.conf");
    Files.write(
        settings,
        configuration
            .replace("/var/lib/redis", folder.toString())
            .replace("${MEMORY}", "100000")
            .replaceAll("\\$[A-Z_]+", PASSWORD)
            .lines()
            .filter(line -> !line.matches("(port|tls).*"))
            .toList());
    List<String> command =
        new ArrayList<>(List.of(RedisProgram.embedded().toString(), settings.toString()));
    command.addAll(List.of("--bind", loopback.in("redis-1")));
    command.addAll(List.of(options));
    return Program.start(folder, Map.of(), command);
  }
}
