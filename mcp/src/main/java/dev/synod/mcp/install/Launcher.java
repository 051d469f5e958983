package dev.synod.mcp.install;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The script that started this program.
 *
 * @param file its absolute path
 * @param command what a client runs: {@code synod}, {@code synod.cmd} on Windows, or the path
 * @param warning why the command works only on this host, if that is so
 */
record Launcher(Path file, String command, Optional<String> warning) {

  static final String NAME = "synod";

  /** A client on Windows cannot start the shell script. */
  private static final String WINDOWS_NAME = NAME + ".cmd";

  /** Reads {@code SYNOD_LAUNCHER}, which the script sets, {@code PATH} and {@code OS}. */
  static Launcher in(Map<String, String> environment) {
    boolean windows = isWindows(environment);
    String program = windows ? WINDOWS_NAME : NAME;
    Optional<Path> onPath = find(program, environment);
    Path file =
        Optional.ofNullable(environment.get("SYNOD_LAUNCHER"))
            .map(name -> absolute(Path.of(name)))
            .map(script -> windows ? script.resolveSibling(WINDOWS_NAME) : script)
            .filter(Launcher::isProgram)
            .or(() -> onPath)
            .orElseThrow(() -> notFound(windows));
    if (onPath.isPresent() && isSame(onPath.get(), file)) {
      return new Launcher(file, program, Optional.empty());
    }
    String reason =
        onPath
            .map(other -> "The synod on the PATH (" + other + ") is a different program")
            .orElse("synod is not on the PATH");
    String warning =
        reason
            + ", so the configuration has an absolute path, which is not portable. Before you"
            + " commit it, add this program to the PATH and run this command again.";
    return new Launcher(file, file.toString(), Optional.of(warning));
  }

  private static InstallException notFound(boolean windows) {
    return new InstallException(
        "mcp install: cannot find the command that starts Synod. "
            + (windows
                ? "On Windows, run this command through bin\\synod.cmd of the zip file"
                : "Run this command through the synod script, or add the script to the PATH"));
  }

  private static boolean isWindows(Map<String, String> environment) {
    return "Windows_NT".equals(environment.get("OS"));
  }

  /** Removes ".." from a path, unless that would change its meaning after a symbolic link. */
  private static Path absolute(Path path) {
    Path absolute = path.toAbsolutePath();
    return isSame(absolute, absolute.normalize()) ? absolute.normalize() : absolute;
  }

  /** Finds a program by its name, which on Windows has an extension too. */
  static Optional<Path> onPath(String program, Map<String, String> environment) {
    return (isWindows(environment) ? Stream.of(".exe", ".cmd") : Stream.of(""))
        .flatMap(extension -> find(program + extension, environment).stream())
        .findFirst();
  }

  /** Relative entries of the path are ignored, since a client starts elsewhere. */
  private static Optional<Path> find(String name, Map<String, String> environment) {
    // Windows spells the variable "Path", and allows quotes around its entries.
    String path =
        isWindows(environment)
            ? environment
                .getOrDefault("Path", environment.getOrDefault("PATH", ""))
                .replace("\"", "")
            : environment.getOrDefault("PATH", "");
    return Stream.of(path.split(File.pathSeparator, -1))
        .flatMap(directory -> fileIn(directory, name).stream())
        .filter(file -> file.isAbsolute() && isProgram(file))
        .findFirst();
  }

  private static Optional<Path> fileIn(String directory, String name) {
    try {
      return Optional.of(Path.of(directory, name));
    } catch (InvalidPathException invalid) {
      return Optional.empty();
    }
  }

  /** Whether a command is a path, and not a name that is looked up on the {@code PATH}. */
  static boolean isPath(String command) {
    return command.contains("/") || command.contains(File.separator);
  }

  /** Whether a command is a path to this script from within a project, and therefore portable. */
  boolean isRelativeTo(Path project, String command) {
    try {
      return isPath(command)
          && !Path.of(command).isAbsolute()
          && isSame(project.resolve(command), file);
    } catch (InvalidPathException invalid) {
      return false;
    }
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }
}
