package dev.synod.testing.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * This JVM's file for the summary. Each line has a kind, a name and a number, separated by tabs.
 */
final class StageReport {

  private StageReport() {}

  static void append(List<String> lines) {
    Path directory =
        Path.of(System.getProperty("synod.build.directory", "target"), "stage-reports");
    try {
      Files.createDirectories(directory);
      Path file = directory.resolve(ProcessHandle.current().pid() + ".tsv");
      Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
