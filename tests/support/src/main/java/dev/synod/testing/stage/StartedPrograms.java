package dev.synod.testing.stage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/**
 * Counts the servers, JVMs and builds that this JVM starts. Flight Recorder reports each process,
 * whether a fixture, a test or the product starts it.
 */
final class StartedPrograms {

  /** The fixtures start each server through a script that begins with this command. */
  private static final String SERVER = "exec 3<&0;";

  private static final Pattern BUILD =
      Pattern.compile("^((\\S*/)?(ba)?sh )?(\\S*/)?(mvnw?|gradlew?|synod)( |$)");
  private static final Pattern JVM = Pattern.compile("(^|/bin/)java ");

  private final Recording recording = new Recording();

  StartedPrograms() {
    recording.enable("jdk.ProcessStart").withoutStackTrace();
    recording.start();
  }

  /** A program of the kind servers, jvms or builds. */
  record Start(String kind, Instant time) {}

  /** Ends the count, and returns the programs. */
  List<Start> stop() throws IOException {
    Path file = Files.createTempFile("programs", ".jfr");
    try (recording) {
      recording.dump(file);
      return RecordingFile.readAllEvents(file).stream()
          .filter(event -> event.getEventType().getName().equals("jdk.ProcessStart"))
          .flatMap(event ->
              kindOf(event.getString("command"))
                  .map(kind -> new Start(kind, event.getStartTime()))
                  .stream())
          .toList();
    } finally {
      Files.delete(file);
    }
  }

  static Optional<String> kindOf(String command) {
    if (command.contains(SERVER)) {
      return Optional.of("servers");
    }
    if (JVM.matcher(command).find()) {
      return Optional.of("jvms");
    }
    return BUILD.matcher(command).find() ? Optional.of("builds") : Optional.empty();
  }
}
