package dev.synod.testing;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Samples the CPU time of a test run from Linux's {@code /proc}, for {@link Summary}. A process
 * that Maven starts in the directory of a module counts for that module, with all its descendants,
 * so the figures include database servers and nested builds.
 *
 * <p>Each line of the output has the end of an interval in epoch milliseconds, its length, a module
 * and the CPU milliseconds that the module used. Maven itself is the module {@code "."}. Like
 * {@link Summary}, this class is started as a source file, and uses nothing but the JDK.
 */
final class CpuProfile {
  private static final Path PROCESSES = Path.of("/proc");
  private static final long INTERVAL_MILLIS = 500;

  /** The unit of the times in {@code /proc/PID/stat}, which is the same on all Linux platforms. */
  private static final long MILLIS_PER_TICK = 10;

  /**
   * The CPU time of a process, in ticks.
   *
   * @param ofEndedChildren that of the descendants that have ended and were waited for
   */
  private record Usage(long pid, long parent, long own, long ofEndedChildren) {}

  private final Path project;
  private final long launcher;
  private final Map<Long, Long> lastTicks = new HashMap<>();

  CpuProfile(Path project, long launcher) {
    this.project = project;
    this.launcher = launcher;
  }

  /** Takes the ID of the launcher's process and the output file, and runs in the project's root. */
  public static void main(String[] arguments) throws IOException {
    ProcessHandle launcher = ProcessHandle.of(Long.parseLong(arguments[0])).orElseThrow();
    CpuProfile profile = new CpuProfile(Path.of("").toRealPath(), launcher.pid());
    try (Writer out = Files.newBufferedWriter(Path.of(arguments[1]))) {
      for (long last = System.currentTimeMillis(); launcher.isAlive(); ) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS));
        long now = System.currentTimeMillis();
        for (Map.Entry<String, Long> used : profile.sample().entrySet()) {
          out.write(
              now + "\t" + (now - last) + "\t" + used.getKey() + "\t" + used.getValue() + "\n");
        }
        out.flush();
        last = now;
      }
    }
  }

  /** Returns the CPU milliseconds since the last sample, for each module that has a process. */
  Map<String, Long> sample() throws IOException {
    Map<Long, List<Usage>> children = new HashMap<>();
    try (Stream<Path> entries = Files.list(PROCESSES)) {
      entries
          .filter(entry -> Character.isDigit(entry.getFileName().toString().charAt(0)))
          .flatMap(CpuProfile::read)
          .forEach(usage ->
              children.computeIfAbsent(usage.parent(), parent -> new ArrayList<>()).add(usage));
    }
    Map<String, Long> millis = new TreeMap<>();
    addChildren(launcher, children, millis);
    return millis;
  }

  private void addChildren(long parent, Map<Long, List<Usage>> children, Map<String, Long> millis) {
    for (Usage process : children.getOrDefault(parent, List.of())) {
      Path directory;
      try {
        directory = Files.readSymbolicLink(PROCESSES.resolve(process.pid() + "/cwd"));
      } catch (IOException ended) {
        continue;
      }
      boolean isModule = directory.startsWith(project) && !directory.equals(project);
      long ticks = isModule ? withDescendants(process, children) : process.own();
      // The sum falls if a descendant is orphaned.
      long used = Math.max(0, ticks - lastTicks.getOrDefault(process.pid(), 0L));
      lastTicks.put(process.pid(), ticks);
      String module = isModule ? project.relativize(directory).toString() : ".";
      millis.merge(module, used * MILLIS_PER_TICK, Long::sum);
      if (!isModule) {
        addChildren(process.pid(), children, millis);
      }
    }
  }

  private static long withDescendants(Usage process, Map<Long, List<Usage>> children) {
    long ticks = process.own() + process.ofEndedChildren();
    for (Usage child : children.getOrDefault(process.pid(), List.of())) {
      ticks += withDescendants(child, children);
    }
    return ticks;
  }

  /** Reads the fields that follow the command's name, which may contain spaces; see proc(5). */
  private static Stream<Usage> read(Path process) {
    String stat;
    try {
      stat = Files.readString(process.resolve("stat"));
    } catch (IOException ended) {
      return Stream.empty();
    }
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Stream.of(
        new Usage(
            Long.parseLong(process.getFileName().toString()),
            Long.parseLong(fields[1]),
            Long.parseLong(fields[11]) + Long.parseLong(fields[12]),
            Long.parseLong(fields[13]) + Long.parseLong(fields[14])));
  }
}
