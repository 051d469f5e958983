package dev.synod.rehearsal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A Java process in namespaces of its own, in which machines run. All that was started there ends
 * with it, and it ends with the process that started it.
 */
public final class Enclosure {

  private static final String OUTER = "SYNOD_ENCLOSURE";

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static final Path FOLDERS = Path.of("/var/tmp");
  private static final String NAME = "synod-rehearsal-";

  /** The programs that are needed, with their packages of Debian. */
  private static final Map<String, String> TOOLS =
      new TreeMap<>(
          Map.of(
              "mmdebstrap", "mmdebstrap",
              "ip", "iproute2",
              "unshare", "util-linux",
              "nsenter", "util-linux",
              "openssl", "openssl"));

  private Enclosure() {}

  /** A folder for the disks of machines, which nobody else can open. */
  public static Path folder() {
    removeRemains();
    try {
      return Files.createTempDirectory(FOLDERS, NAME + id() + "-");
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Removes what a killed or crashed rehearsal left behind. */
  private static void removeRemains() {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(FOLDERS, NAME + "*-*")) {
      for (Path folder : folders) {
        String id = folder.getFileName().toString().substring(NAME.length()).replaceAll("-.*", "");
        if (id.matches("[0-9]{1,9}") && ProcessHandle.of(Long.parseLong(id)).isEmpty()) {
          remove(folder);
          ControlGroup.remove(id);
        }
      }
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Removes a folder of machines. What cannot be removed is tried again by the next rehearsal. */
  public static void remove(Path folder) {
    ShellCommand.of("rm", "-rf", folder.toString()).run(LIMIT);
  }

  /**
   * Starts a main class with this process's class path and terminal.
   *
   * @param folder for the machines' disks
   */
  public static Process start(Path folder, String main, List<String> arguments) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "unshare",
                "--mount",
                "--net",
                "--ipc",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-Duser.language=en",
                "-Duser.country=US",
                "-Djdk.net.hosts.file=" + MachineRoom.hosts(folder),
                // What drivers of engines log, and how they reach the system, is not for readers.
                "-Djava.util.logging.config.file=/dev/null",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                main));
    if (Runtime.version().feature() >= 23) {
      words.add(words.indexOf("-cp"), "--sun-misc-unsafe-memory-access=allow");
    }
    words.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put(OUTER, id());
    try {
      return builder.start();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Ends all that this process has started, and what that has started. */
  public static void endAll() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
  }

  /** Removes the control groups of machines that have ended. */
  public static void removeGroups() {
    ControlGroup.remove(id());
  }

  /**
   * Checks that this computer can run machines.
   *
   * @throws MachineException that says what is missing
   */
  public static void requireAble() {
    requireLinuxRoot(
        System.getProperty("os.name"), () -> ShellCommand.of("id", "-u").require(LIMIT).strip());
    List<String> missing =
        TOOLS.keySet().stream()
            .filter(
                tool -> !ShellCommand.of("sh", "-c", "command -v " + tool).run(LIMIT).succeeded())
            .toList();
    if (!missing.isEmpty()) {
      throw new MachineException(
          "required programs are missing: %s. On Debian or Ubuntu, run apt-get install %s"
              .formatted(
                  String.join(", ", missing),
                  missing.stream().map(TOOLS::get).distinct().collect(Collectors.joining(" "))));
    }
    requireNamespaces(ShellCommand.of("unshare", "--mount", "--net", "true"));
  }

  /** The root user of a container is usually not allowed to create them. */
  static void requireNamespaces(ShellCommand trial) {
    Machine.Typed result = trial.run(LIMIT);
    if (!result.succeeded()) {
      throw new MachineException(
          ("rehearsals need namespaces, which this system refuses (%s). Run the command in a"
                  + " Linux VM instead of a container")
              .formatted(result.output().strip()));
    }
  }

  static void requireLinuxRoot(String system, Supplier<String> userId) {
    String elsewhere =
        "in a Linux VM (Lima or Multipass), or in a CI job on a Linux VM, such as ubuntu-latest on"
            + " GitHub Actions. For the steps, see docs/review/rehearse-configuration.md in the"
            + " directory of Synod";
    if (!system.equals("Linux")) {
      throw new MachineException(
          "rehearsals need Linux, but this system is %s. Run the command %s"
              .formatted(system, elsewhere));
    }
    if (!userId.get().equals("0")) {
      throw new MachineException(
          "rehearsals need root to create namespaces and cgroups. Run the command with sudo, "
              + elsewhere);
    }
  }

  /** Fails unless this much memory is available for nodes. */
  public static void requireMemory(long bytes) {
    long available = availableMemory();
    if (bytes > available) {
      throw new MachineException(
          "the nodes need %d MB of memory, but only %d MB is available"
              .formatted(bytes >> 20, available >> 20));
    }
  }

  /** The memory that is free or can be freed, in bytes. */
  public static long availableMemory() {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/meminfo"))) {
        if (line.startsWith("MemAvailable:")) {
          return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
        }
      }
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    throw new MachineException(
        "cannot determine the available memory: /proc/meminfo has no MemAvailable entry");
  }

  /** Whether this process runs in an enclosure. */
  public static boolean isEntered() {
    return System.getenv(OUTER) != null && ProcessHandle.current().pid() == 1;
  }

  /** The process outside, by its id there: the same in both processes. */
  public static String id() {
    return isEntered() ? System.getenv(OUTER) : Long.toString(ProcessHandle.current().pid());
  }

  /** Ends this process, and with it all machines, as soon as the process outside has ended. */
  public static void endWithOuter() {
    Thread.ofPlatform()
        .daemon()
        .name("end with the command")
        .start(() -> {
          try {
            while (System.in.read() >= 0) {
              // Nobody writes; the end of the stream is the end of the other process.
            }
          } catch (IOException ended) {
            // An error also means that the other process has ended.
          }
          Runtime.getRuntime().halt(130);
        });
  }
}
