package dev.synod.testing;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a program in a JVM of its own, with the class path of the test. */
public final class AnotherJvm {

  private AnotherJvm() {}

  /**
   * Runs a class's main method to its end. Its errors go to those of the test.
   *
   * @param options for the JVM
   * @return the lines that it printed
   * @throws AssertionError if its exit status is not 0
   */
  public static List<String> run(Class<?> main, List<String> options, String... arguments)
      throws IOException, InterruptedException {
    return run(main, List.of(), options, arguments);
  }

  /** Runs a class's main method with further directories on the class path. */
  public static List<String> run(
      Class<?> main, List<Path> classes, List<String> options, String... arguments)
      throws IOException, InterruptedException {
    StringBuilder classPath = new StringBuilder(System.getProperty("java.class.path"));
    classes.forEach(each -> classPath.append(File.pathSeparator).append(each));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath.toString(), main.getName()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.waitFor();
    if (status != 0) {
      throw new AssertionError(main.getName() + " ended with status " + status + ": " + output);
    }
    return output.lines().toList();
  }
}
