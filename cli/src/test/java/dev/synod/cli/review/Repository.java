package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.review.findings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A directory of files that a test reviews with the command. */
record Repository(Path directory) {

  Path write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.writeString(directory.resolve(name), text);
  }

  Synod.Outcome review(String... options) {
    return Synod.runOn(
        400,
        Stream.concat(Stream.of("review", directory.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  JsonNode json() {
    return JsonMapper.shared().readTree(review("--json").out());
  }

  /** Accepts all findings, so that only what was not judged can fail a gate. */
  void acceptFindings() throws IOException {
    write(Settings.FILE, "accept: [{finding: '*', reason: known}]");
  }

  /** Runs Git without the user's configuration. */
  void git(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("git", "-c", "user.name=A", "-c", "user.email=a@example.com"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Process git = builder.start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(git.onExit().join().exitValue()).as(output).isZero();
  }

  void commit() throws IOException {
    git("add", "--all");
    git("commit", "--allow-empty", "--message=Change");
  }
}
