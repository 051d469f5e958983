package dev.synod.bench.checker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that has run.
 *
 * @param millis from its start to its end
 * @param processorMillis of all its threads, which depends less on what else the machine does
 */
record ProgramRun(String printed, double millis, double processorMillis) {

  /** What the shell's {@code times} prints: user and system time of itself, then of its child. */
  private static final Pattern TIMES =
      Pattern.compile("\\S+s \\S+s\n(\\d+)m([\\d.]+)s (\\d+)m([\\d.]+)s\n$");

  /** Runs a program. */
  static ProgramRun of(List<String> command) {
    // Java cannot ask for the processor time of a process that has ended.
    List<String> timed = List.of("sh", "-c", "\"$@\"; echo; LC_ALL=C times", "sh");
    try {
      // Measured from outside: the system tells when a process began to whole seconds of the clock.
      long started = System.nanoTime();
      Process process =
          new ProcessBuilder(Stream.concat(timed.stream(), command.stream()).toList())
              .redirectErrorStream(true)
              .start();
      String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      double millis = (System.nanoTime() - started) / 1e6;
      Matcher times = TIMES.matcher(printed);
      if (!times.find()) {
        throw new IOException("found no times after " + command + ": " + printed);
      }
      return new ProgramRun(
          printed.substring(0, times.start()).strip(), millis, millis(times, 1) + millis(times, 3));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static double millis(Matcher times, int minutes) {
    return 1000
        * (60 * Double.parseDouble(times.group(minutes))
            + Double.parseDouble(times.group(minutes + 1)));
  }

  /** Runs the JDK's {@code java} with flags, and a jar or a main class with its arguments. */
  static ProgramRun ofJava(List<String> flags, List<String> program) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return of(Stream.of(List.of(java), flags, program).flatMap(List::stream).toList());
  }

  /**
   * Runs a main class of Synod in a JVM of its own. Its first run takes longer, because it writes
   * an archive of classes for the next ones, as the command's launcher does.
   */
  static ProgramRun ofSynod(Class<?> main, List<String> flags, String... arguments) {
    Path archive =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "synod-bench-%d-%s".formatted(ProcessHandle.current().pid(), main.getSimpleName()));
    archive.toFile().deleteOnExit();
    List<String> archived =
        List.of(
            "-XX:+AutoCreateSharedArchive",
            "-XX:SharedArchiveFile=" + archive,
            "-Xlog:disable",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName());
    return ofJava(flags, Stream.concat(archived.stream(), Stream.of(arguments)).toList());
  }
}
