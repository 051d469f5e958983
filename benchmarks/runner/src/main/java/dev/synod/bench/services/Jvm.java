package dev.synod.bench.services;

import dev.synod.cli.Main;
import dev.synod.fixtures.Directories;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One instance of a service, in a process that ends with this one.
 *
 * @param folder its working directory
 */
record Jvm(Program program, Path folder, int port) implements AutoCloseable {

  static final String LOOPBACK = "127.0.0.1";

  private static final String AGENT = "opentelemetry-javaagent-";

  /** The optimizing compiler would take more CPU time than it saves in a few minutes. */
  private static final List<String> JAVA =
      List.of(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1");

  /** Starts an instance, without waiting until it is ready. */
  static Jvm start(Settings settings, List<String> options, List<String> arguments) {
    Path folder = Directories.temporary("service");
    int port = Ports.free();
    List<String> command = new ArrayList<>(JAVA);
    command.addAll(List.of("-Xms256m", "-Xmx768m", "-Djava.io.tmpdir=" + folder));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath(settings), "dev.synod.bench.shop.Shop"));
    command.addAll(List.of("--server.address=" + LOOPBACK, "--server.port=" + port));
    // A stack trace for each failed request would make the processors the bottleneck.
    command.addAll(
        List.of("--logging.level.root=warn", "--logging.level.org.apache.catalina.core=off"));
    command.addAll(arguments);
    return new Jvm(Program.start(folder, command), folder, port);
  }

  /** Only the designed settings have the starter. */
  private static String classPath(Settings settings) {
    Stream<String> application =
        paths(System.getProperty("java.class.path"))
            .filter(path -> isNamed(path, "synod-bench-services"));
    Stream<String> libraries =
        libraries()
            .filter(path -> !isNamed(path, AGENT))
            .filter(path -> settings == Settings.DESIGNED || !isNamed(path, "synod-"));
    return Stream.concat(application, libraries).collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the path of OpenTelemetry's Java agent. */
  static String agent() {
    return libraries().filter(path -> isNamed(path, AGENT)).findFirst().orElseThrow();
  }

  private static Stream<String> libraries() {
    return paths(ShopDesign.resource("/dev/synod/bench/shop/libraries.txt").strip());
  }

  private static Stream<String> paths(String list) {
    return Stream.of(list.split(File.pathSeparator, -1))
        .map(path -> Path.of(path).toAbsolutePath().toString());
  }

  private static boolean isNamed(String path, String prefix) {
    return String.valueOf(Path.of(path).getFileName()).startsWith(prefix);
  }

  /** Runs a command of Synod in a folder, and fails unless it succeeds. */
  static void synod(Path folder, String... arguments) {
    String classPath =
        paths(System.getProperty("java.class.path"))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>(JAVA);
    command.addAll(List.of("-cp", classPath, Main.class.getName()));
    command.addAll(List.of(arguments));
    Program.run(folder, command);
  }

  void awaitPort() {
    program.awaitPort(port);
  }

  String address() {
    return "http://%s:%s".formatted(LOOPBACK, port);
  }

  @Override
  public void close() {
    program.close();
    Directories.delete(folder);
  }
}
