package dev.synod.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A child process with the test's class path. */
record Jvm(Process process) {

  static ProcessBuilder command(Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    // Bytecode verification is a large part of the startup time.
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(List.of("-XX:-UsePerfData", "-XX:-PrintWarnings"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** Called in the child, which then ends when its parent does. */
  static void haltAtEndOf(InputStream input) {
    try {
      input.transferTo(OutputStream.nullOutputStream());
    } catch (IOException parentIsGone) {
      // This is the same as the end of the input.
    }
    Runtime.getRuntime().halt(0);
  }

  /** Sends SIGKILL through the handle, which leaves the output readable. */
  void kill() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }

  void pause() {
    signal("STOP");
  }

  void resume() {
    signal("CONT");
  }

  private void signal(String name) {
    try {
      Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
      if (kill.onExit().join().exitValue() != 0) {
        throw new AssertionError("could not send SIG" + name);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
