package dev.synod.clients;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** Lettuce and Jedis, against a server that executes an INCR and then closes the connection. */
final class RedisFacts {

  private RedisFacts() {}

  @Fact(of = "Lettuce", when = "INCR loses its connection")
  static String replay(Setting setting) throws Exception {
    var increments = new AtomicInteger();
    try (var server = droppingFirstIncrement(increments);
        var client = RedisClient.create(RedisURI.create("127.0.0.1", server.port()))) {
      if (setting.is("ClientOptions.Builder.autoReconnect(false)")) {
        client.setOptions(ClientOptions.builder().autoReconnect(false).build());
      }
      var commands = client.connect().sync();
      String first = outcome(() -> commands.incr("stock"));
      String later = catchThrowable(commands::ping) == null ? "" : ", as do later commands";
      return Words.sent(increments.get()) + first + later;
    }
  }

  @Fact(of = "Lettuce", when = "Command timeout")
  static String timeout(Setting setting) throws IOException {
    try (var server = droppingFirstIncrement(new AtomicInteger())) {
      RedisURI uri = RedisURI.create("127.0.0.1", server.port());
      if (setting.is("RedisURI.setTimeout(ofSeconds(2))")) {
        uri.setTimeout(Duration.ofSeconds(2));
      }
      try (var client = RedisClient.create(uri)) {
        return Words.time(client.connect().getTimeout());
      }
    }
  }

  @Fact(of = "Jedis", when = "Jedis.incr loses its connection")
  static String jedisDropped(Setting setting) throws IOException {
    var increments = new AtomicInteger();
    try (var server = droppingFirstIncrement(increments);
        var jedis = new Jedis("127.0.0.1", server.port())) {
      String outcome = outcome(() -> jedis.incr("stock"));
      return Words.sent(increments.get()) + outcome;
    }
  }

  @Fact(of = "Jedis", when = "Connect and read timeouts")
  static String jedisTimeouts(Setting setting) {
    var builder = DefaultJedisClientConfig.builder();
    if (setting.is("timeoutMillis(500)")) {
      builder.timeoutMillis(500);
    }
    var config = builder.build();
    return Words.millis(config.getConnectionTimeoutMillis())
        + ", "
        + Words.millis(config.getSocketTimeoutMillis());
  }

  private static String outcome(Runnable command) {
    return catchThrowable(command::run) == null ? ", no error" : ", fails";
  }

  private static LoopbackServer droppingFirstIncrement(AtomicInteger increments)
      throws IOException {
    return new LoopbackServer((in, out) -> {
      while (true) {
        String command = command(in);
        if (command.equals("INCR") && increments.incrementAndGet() == 1) {
          return;
        }
        String reply =
            switch (command) {
              case "HELLO" -> "-ERR unknown command 'HELLO'";
              case "INCR" -> ":" + increments;
              case "PING" -> "+PONG";
              default -> "+OK";
            };
        out.write((reply + "\r\n").getBytes(StandardCharsets.US_ASCII));
      }
    });
  }

  /** Reads an array of bulk strings, and returns the first. */
  private static String command(DataInputStream in) throws IOException {
    List<String> words = new ArrayList<>();
    for (int left = Integer.parseInt(LoopbackServer.line(in).substring(1)); left > 0; left--) {
      LoopbackServer.line(in);
      words.add(LoopbackServer.line(in));
    }
    return words.getFirst();
  }
}
