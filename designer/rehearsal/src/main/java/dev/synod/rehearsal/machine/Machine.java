package dev.synod.rehearsal.machine;

import dev.synod.core.topology.Place;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A Debian system with a name, an address and a disk of its own. */
public final class Machine {

  private static final Duration BOOT = Duration.ofSeconds(60);
  private static final Duration STEP = Duration.ofMinutes(3);

  /** The capabilities that a machine's root lacks, since they would affect the host. */
  private static final String BOUNDS = "-sys_time,-sys_module,-sys_rawio,-sys_boot,-syslog";

  private final String name;
  private final Place place;
  private final String address;
  private final Path folder;
  private final String layers;
  private final long memoryBytes;
  private final Network network;
  private final ControlGroup groups;
  private @Nullable Process process;
  private @Nullable ControlGroup group;
  private @Nullable String cable;
  private List<String> blocked = List.of();

  Machine(
      String name,
      Place place,
      String address,
      Path folder,
      String layers,
      long memoryBytes,
      Network network,
      ControlGroup groups) {
    this.name = name;
    this.place = place;
    this.address = address;
    this.folder = folder;
    this.layers = layers;
    this.memoryBytes = memoryBytes;
    this.network = network;
    this.groups = groups;
  }

  public String name() {
    return name;
  }

  public Place place() {
    return place;
  }

  public String address() {
    return address;
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** Switches it on. Its disk is as it was, and services that were enabled start. */
  public void start() {
    if (isRunning()) {
      throw new IllegalStateException(name + " is already running");
    }
    ControlGroup own = groups.of(name, memoryBytes);
    group = own;
    boolean isNew = !Files.exists(folder);
    try {
      Files.createDirectories(folder);
      Process started = begin(own);
      process = started;
      BufferedReader console = started.inputReader(StandardCharsets.UTF_8);
      awaitReady(console);
      cable = network.connect(started.pid(), place, address);
      Files.writeString(folder.resolve("process"), Long.toString(started.pid()));
      try (var input = started.outputWriter(StandardCharsets.UTF_8)) {
        input.write("go\n");
      }
      // Until the node has changed its root, a command would see the host's files.
      awaitReady(console);
      // Not a virtual thread: these share a few threads, and each read would keep one of them.
      Thread.ofPlatform().daemon().start(() -> readToEnd(console));
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    type("until [ -S /run/systemd/private ] && systemctl list-jobs; do sleep 0.1; done", BOOT);
    if (isNew) {
      // As apt-get waits for the services that it starts: MariaDB hangs if it is stopped before.
      // A service that has failed is noticed by its own step.
      // Its option --wait sometimes misses the end of the start.
      type(
          "while systemctl is-system-running | grep -E 'initializing|starting'; do sleep 0.1; done",
          BOOT);
    }
  }

  /** Starts a process in new namespaces, which becomes the machine when it is told to. */
  private Process begin(ControlGroup own) throws IOException {
    return new ProcessBuilder(
            "sh",
            "-c",
            "echo $$ > \"$0/cgroup.procs\" && exec \"$@\"",
            own.folder().toString(),
            "unshare",
            "--mount",
            "--uts",
            "--ipc",
            "--net",
            "--pid",
            "--cgroup",
            "--fork",
            "--kill-child",
            "sh",
            folder.resolveSibling("boot.sh").toString(),
            name,
            folder.toString(),
            layers,
            Long.toString(memoryBytes / 1024))
        .redirectErrorStream(true)
        .start();
  }

  /** Discards the output, so that the machine never blocks on a full pipe. */
  private static void readToEnd(BufferedReader console) {
    try {
      console.transferTo(Writer.nullWriter());
    } catch (IOException off) {
      // It was switched off.
    }
  }

  private void awaitReady(BufferedReader console) throws IOException {
    List<String> said = new ArrayList<>();
    for (String line = console.readLine(); !"ready".equals(line); line = console.readLine()) {
      if (line == null) {
        throw new MachineException(
            "cannot start node %s:\n%s".formatted(name, String.join("\n", said)));
      }
      said.add(line);
    }
  }

  /** Ends all of its processes at once, as if its power had failed. */
  public void kill() {
    Process running = process;
    if (running != null) {
      try {
        // Another process may get its number.
        Files.deleteIfExists(folder.resolve("process"));
      } catch (IOException broken) {
        throw new UncheckedIOException(broken);
      }
      running.destroyForcibly();
      try {
        long end = System.nanoTime() + BOOT.toNanos();
        while (running.isAlive() || (group != null && !group.isEmpty())) {
          if (System.nanoTime() - end > 0) {
            throw new MachineException(
                name + ": timed out waiting for the node's processes to exit");
          }
          running.waitFor(10, TimeUnit.MILLISECONDS);
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      process = null;
      blocked = List.of();
      if (cable != null) {
        network.remove(cable);
        cable = null;
      }
    }
  }

  /** Puts a new machine in its place: the same name and address, and an empty disk. */
  public void replace() {
    kill();
    ShellCommand.of("rm", "-rf", folder.toString()).require(BOOT);
    start();
  }

  /** Suspends all of its processes. Its kernel still accepts connections. */
  public void freeze() {
    if (group != null) {
      group.freeze(true);
    }
  }

  /** Ends {@link #freeze}. A machine that was killed while frozen needs this before it starts. */
  public void thaw() {
    if (group != null) {
      group.freeze(false);
    }
  }

  /** Cuts it off from all other machines. */
  public void cutOff() {
    if (cable != null) {
      network.cut(cable);
    }
  }

  /** Drops what it sends to other machines, until it is killed or unblocked. Clients reach it. */
  public void block(List<Machine> others) {
    if (process != null) {
      blocked = others.stream().map(other -> other.address).toList();
      network.block(process.pid(), blocked);
    }
  }

  /** Ends {@link #block}. */
  public void unblock() {
    if (process != null) {
      network.unblock(process.pid(), blocked);
      blocked = List.of();
    }
  }

  /** Ends {@link #cutOff}. */
  public void reconnect() {
    if (cable != null) {
      network.mend(cable);
    }
  }

  /** Writes a file. An existing file keeps its owner, and a new one is readable by all users. */
  public void put(String path, String text) {
    output("write " + path, type("umask 022; cat > " + path, text, STEP));
  }

  /**
   * Runs commands that must succeed, and returns their output.
   *
   * @param purpose completes "cannot" in the error message
   */
  public String require(String purpose, String commands) {
    return output(purpose, type(commands, STEP));
  }

  private String output(String purpose, Typed typed) {
    if (!typed.succeeded()) {
      throw new MachineException(
          "cannot %s on %s: %s"
              .formatted(purpose, name, typed.timedOut() ? "timed out" : typed.output().strip()));
    }
    return typed.output().strip();
  }

  /** Types commands as root; the first that fails ends them. */
  public Typed type(String commands, Duration limit) {
    return type(commands, "", limit);
  }

  private Typed type(String commands, String input, Duration limit) {
    Process running = process;
    if (running == null) {
      throw new IllegalStateException(name + " is not running");
    }
    List<String> words = new ArrayList<>(enter(running.pid()));
    words.addAll(
        List.of("timeout", "--kill-after=5", limit.toSeconds() + "s", "bash", "-ec", commands));
    return new ShellCommand(words, Map.of(), Path.of("/"), input).run(limit.plusSeconds(10));
  }

  /** What root types on the computer, outside of the rehearsal, to get a shell on this machine. */
  public String enterCommand() {
    return "nsenter --all --target $(pgrep -P $(pgrep -f '%s %s '))"
        .formatted(folder.resolveSibling("boot.sh"), name);
  }

  /** The words that begin a command in the machine whose namespaces a process has made. */
  private static List<String> enter(long process) {
    return List.of(
        "nsenter",
        "--target",
        Long.toString(process),
        "--mount",
        "--uts",
        "--ipc",
        "--net",
        "--cgroup",
        "--pid=/proc/%d/ns/pid_for_children".formatted(process),
        "setpriv",
        "--bounding-set=" + BOUNDS,
        "env",
        "-i",
        "HOME=/root",
        "USER=root",
        "LANG=C.UTF-8",
        "TERM=dumb",
        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  }

  /** How typed commands ended: a shell's status, and all that they printed. */
  public record Typed(int status, String output) {

    public boolean succeeded() {
      return status == 0;
    }

    public boolean timedOut() {
      return status == ShellCommand.TIMED_OUT;
    }
  }
}
