package dev.synod.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Blocks a running server's writes to its log, as a stalled disk does. The server's other threads
 * continue. A blocked write has not reached the operating system, so {@link #crash} loses it as a
 * power failure would.
 *
 * <p>Tests that use this class declare {@code @RequiresTool("strace")}. Unlike a preloaded library,
 * {@code strace} also works with programs that bypass the C library, such as etcd. If the kernel
 * does not permit tracing, the test is skipped, or fails if {@code CI} is {@code true}.
 */
public final class DiskStall implements AutoCloseable {

  private static final String CALLS = "write,writev,pwrite64,pwritev,pwritev2,fsync,fdatasync";
  private static final Pattern BLOCKED = Pattern.compile("(" + CALLS.replace(',', '|') + ")\\(");
  private static final int MOST_POLLS = 12_000;
  private static final long POLL_NANOS = 10_000_000;

  private final List<ProcessHandle> servers;
  private final Path trace;
  private final Process tracer;

  private DiskStall(List<ProcessHandle> servers, Path trace, Process tracer) {
    this.servers = servers;
    this.trace = trace;
    this.tracer = tracer;
  }

  /**
   * Starts a stall, and returns when it is in effect.
   *
   * @param servers processes that the test has started; their descendants are included
   * @param log a file, or a directory whose existing files are all stalled
   */
  public static DiskStall of(List<ProcessHandle> servers, Path log) {
    List<ProcessHandle> processes = withDescendants(servers);
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-e", "signal=none"));
    command.addAll(List.of("-e", "trace=" + CALLS, "-e", "inject=" + CALLS + ":delay_enter=600s"));
    processes.forEach(process -> command.addAll(List.of("-p", Long.toString(process.pid()))));
    try (Stream<Path> files = Files.walk(log.toRealPath())) {
      files.forEach(file -> command.addAll(List.of("-P", file.toString())));
      Path trace = Files.createTempFile("disk-stall", ".txt");
      ProcessBuilder builder = new ProcessBuilder(command).redirectError(trace.toFile());
      builder.environment().put("LC_ALL", "C");
      DiskStall stall = new DiskStall(servers, trace, builder.start());
      stall.awaitAttachment(processes);
      return stall;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static List<ProcessHandle> withDescendants(List<ProcessHandle> servers) {
    return Stream.concat(servers.stream(), servers.stream().flatMap(ProcessHandle::descendants))
        .toList();
  }

  private void awaitAttachment(List<ProcessHandle> processes) {
    for (ProcessHandle process : processes) {
      String attached = "Process " + process.pid() + " attached";
      await(
          "strace to attach",
          () -> trace().contains(attached) || hasExited(process) || !tracer.isAlive());
    }
    if (!tracer.isAlive()) {
      String reason = "strace cannot attach to the server: " + trace();
      close();
      if (reason.contains("not permitted") && !"true".equals(System.getenv("CI"))) {
        System.out.println("skipped: " + reason);
        Assumptions.abort(reason);
      }
      throw new IllegalStateException(reason);
    }
  }

  /** Waits until the server is blocked in a write to its log, which may be a background write. */
  public void awaitBlockedWrite() {
    await("a write to the log", () -> BLOCKED.matcher(trace()).find());
  }

  /** Kills the server with SIGKILL. The blocked writes never take place. */
  public void crash() {
    List<ProcessHandle> processes = withDescendants(servers);
    processes.forEach(ProcessHandle::destroyForcibly);
    detach();
    await("the server to exit", () -> processes.stream().allMatch(DiskStall::hasExited));
  }

  /** {@link ProcessHandle#isAlive} stays true until the parent has reaped the process. */
  private static boolean hasExited(ProcessHandle process) {
    return !Files.exists(Path.of("/proc", Long.toString(process.pid()), "exe"));
  }

  private void await(String what, BooleanSupplier condition) {
    for (int poll = 0; !condition.getAsBoolean(); poll++) {
      if (poll == MOST_POLLS) {
        String output = trace();
        close();
        throw new AssertionError("Timed out waiting for " + what + ":\n" + output);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private String trace() {
    try {
      return Files.readString(trace, StandardCharsets.ISO_8859_1);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void detach() {
    tracer.destroyForcibly().onExit().join();
  }

  /** Ends the stall. Unless the server has crashed, the blocked writes proceed. */
  @Override
  public void close() {
    detach();
    try {
      Files.deleteIfExists(trace);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
