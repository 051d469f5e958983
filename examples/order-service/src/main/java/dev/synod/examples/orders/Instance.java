package dev.synod.examples.orders;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An order service running in a child process.
 *
 * @param process the child process
 * @param port completes with the HTTP port once the service has started
 */
record Instance(Process process, CompletableFuture<Integer> port) implements AutoCloseable {

  private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

  /** Starts an instance on a free port, with short leases so that takeover is quick. */
  static Instance start(String database, Duration bankTime) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                OrderService.class.getName(),
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--spring.datasource.url=" + database,
                "--synod.saga.lease=2s",
                "--synod.saga.recover-every=500ms",
                "--synod.tasks.lease=2s",
                "--shop.bank-time=" + bankTime)
            .redirectErrorStream(true)
            .start();
    CompletableFuture<Integer> port = new CompletableFuture<>();
    Thread.ofVirtual().start(() -> read(process, port));
    return new Instance(process, port);
  }

  private static void read(Process process, CompletableFuture<Integer> port) {
    StringBuilder output = new StringBuilder();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher started = STARTED.matcher(line);
        if (started.find()) {
          port.complete(Integer.parseInt(started.group(1)));
        }
        output.append(line).append('\n');
      }
    } catch (IOException killed) {
      output.append(killed);
    }
    port.completeExceptionally(
        new IllegalStateException("The instance failed to start:\n" + output));
  }

  int awaitPort() {
    return port.join();
  }

  /** Kills the process, like {@code kill -9}. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
