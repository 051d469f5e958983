package dev.synod.cli.review;

import dev.synod.cli.Synod;
import dev.synod.review.findings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
