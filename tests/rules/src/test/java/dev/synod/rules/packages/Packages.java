package dev.synod.rules.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The packages made of the jars that the build has just made.
 *
 * @param directory a directory outside the sources, in which the packages are built and installed
 */
record Packages(Path directory) {

  /** JVM options for Maven and other programs that end before optimized code pays. */
  static final String SHORT_RUN =
      "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=200m"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-PrintWarnings";

  /** How a program ended, and all that it printed. */
  record Run(int status, String output) {}

  /** Builds them as the last step of {@code ./synod package} does. */
  static Packages make(Path directory) throws IOException, InterruptedException {
    Run run =
        maven(
            sources(),
            "-f",
            "build/distribution/pom.xml",
            "-Dsynod.build.directory=" + System.getProperty("synod.build.directory", "target"),
            "-Drevision=" + version(),
            "-Dsynod.distribution.directory=" + directory,
            "package");
    if (run.status != 0) {
      throw new IOException("the packages need the jars of ./mvnw verify:\n" + run.output);
    }
    return new Packages(directory);
  }

  /** Copies the build without the sources. Its modules make empty jars, which takes seconds. */
  static void copyPoms(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(sources(), 5)) {
      for (Path pom : files.filter(file -> file.endsWith("pom.xml")).toList()) {
        Path copy = folder.resolve(sources().relativize(pom));
        Files.createDirectories(copy.getParent());
        Files.copy(pom, copy);
      }
    }
  }

  /** The root of the sources. */
  static Path sources() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.isExecutable(folder.resolve("synod"))) {
      folder = folder.getParent();
    }
    return folder;
  }

  /** What {@code ./synod package} copies to {@code out/packages}. */
  Path folder() {
    return directory.resolve("packages");
  }

  Path repository() {
    return folder().resolve("repository");
  }

  Path zip() {
    return folder().resolve("synod-" + version() + ".zip");
  }

  /** The unpacked zip file. */
  synchronized Path installed() throws IOException, InterruptedException {
    Path parent = Files.createDirectories(directory.resolve("my programs"));
    Path home = parent.resolve("synod-" + version());
    if (!Files.exists(home)) {
      Run run = run(parent, List.of("unzip", "-q", zip().toString()));
      if (run.status != 0) {
        throw new IOException(run.output);
      }
    }
    return home;
  }

  static String version() {
    return System.getProperty("synod.version");
  }

  /** The version of a Maven plugin that the build uses, so that it is on this machine. */
  static String plugin(String name) throws IOException {
    Matcher matcher =
        Pattern.compile("<artifactId>" + name + "</artifactId>\\s*<version>(.*)</version>")
            .matcher(Files.readString(sources().resolve("pom.xml")));
    if (!matcher.find()) {
      throw new IOException("pom.xml has no version of " + name);
    }
    return matcher.group(1);
  }

  /** Runs the Maven wrapper in a folder, with the downloads of the running build. */
  static Run maven(Path folder, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(wrapper(), "-B", "-q", "-Dsynod.launcher"));
    command.add("-Dmaven.repo.local=" + System.getProperty("synod.maven.repository"));
    command.addAll(List.of(arguments));
    return run(folder, command);
  }

  static String wrapper() {
    return sources().resolve("mvnw").toString();
  }

  /** The program that runs this test, too. */
  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Runs a program in a folder, on the JDK of this test. */
  static Run run(Path folder, List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(new ArrayList<>(command))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.remove("SYNOD_JAVA_HOME");
    environment.put("MAVEN_OPTS", SHORT_RUN);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes());
    return new Run(process.waitFor(), output);
  }
}
