package dev.synod.inspection.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** A program that serves a test, and ends with it, or with the process of the tests. */
public final class LocalServer implements AutoCloseable {

  private static final long PATIENCE_NANOS = 120_000_000_000L;
  private static final long POLL_NANOS = 100_000_000;

  private final Process process;
  private final Path log;

  /** Starts it in a folder. */
  public LocalServer(Path folder, List<String> command) throws IOException {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("sh", "-c", "\"$@\" </dev/null & read -r line; kill -9 $!; wait", "sh"));
    words.addAll(command);
    this.log = Files.createTempFile(folder, "server", ".log");
    this.process =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  /** So many different ports of the loopback interface that are free. */
  public static List<Integer> ports(int count) throws IOException {
    if (count == 0) {
      return new ArrayList<>();
    }
    try (ServerSocket held = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<Integer> ports = ports(count - 1);
      ports.add(held.getLocalPort());
      return ports;
    }
  }

  /** Runs a script in a folder to its end, and fails if it does. */
  public static void run(Path folder, String script) throws IOException {
    Process shell =
        new ProcessBuilder("sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes());
    if (shell.onExit().join().exitValue() != 0) {
      throw new IOException(script + ": " + output);
    }
  }

  /** Makes {@code NAME.crt} and {@code NAME.key}, for 127.0.0.1. It is its own authority. */
  public static void certificate(Path folder, String name) throws IOException {
    run(
        folder,
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /O=test"
            + " -addext subjectAltName=IP:127.0.0.1 -keyout %1$s.key -out %1$s.crt"
                .formatted(name));
  }

  /** Waits until something that fails at first is so. */
  public void await(Callable<Boolean> condition) {
    long began = System.nanoTime();
    Throwable last = null;
    while (System.nanoTime() - began < PATIENCE_NANOS) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (Exception | AssertionError notYet) {
        last = notYet;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    try {
      throw new AssertionError(String.join("\n", lastLines()), last);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  private List<String> lastLines() throws IOException {
    List<String> lines = Files.readAllLines(log);
    return lines.subList(Math.max(0, lines.size() - 20), lines.size());
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
  }
}
