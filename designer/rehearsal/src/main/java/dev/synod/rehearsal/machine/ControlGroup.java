package dev.synod.rehearsal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A control group of Linux for the processes of a machine, with a limit of memory where the
 * computer's control groups have one.
 */
record ControlGroup(Path folder) {

  /** Where control groups of version 2 are, also beside those of version 1. */
  private static Path root() {
    Path beside = Path.of("/sys/fs/cgroup/unified");
    return Files.isDirectory(beside) ? beside : Path.of("/sys/fs/cgroup");
  }

  /** The group of a rehearsal, by the id of its process. */
  static ControlGroup rehearsal(String process) {
    return named(process).created();
  }

  private static ControlGroup named(String process) {
    return new ControlGroup(root().resolve("synod-" + process));
  }

  /** Removes the group of a rehearsal, and those of its machines. */
  static void remove(String process) {
    named(process).remove();
  }

  private ControlGroup created() {
    try {
      Files.createDirectories(folder);
      return this;
    } catch (IOException refused) {
      throw new MachineException(
          ("cannot create the cgroup %s (%s). Rehearsals need a writable cgroup v2"
                  + " hierarchy; in a container, that requires privileged mode")
              .formatted(folder, refused.getMessage()));
    }
  }

  /** A group below this one, for a machine. */
  ControlGroup of(String machine, long memoryBytes) {
    write("cgroup.subtree_control", "+memory");
    ControlGroup group = new ControlGroup(folder.resolve(machine)).created();
    group.write("memory.max", Long.toString(memoryBytes));
    return group;
  }

  /** Suspends or resumes all processes of the group. */
  void freeze(boolean frozen) {
    try {
      Files.writeString(folder.resolve("cgroup.freeze"), frozen ? "1" : "0");
    } catch (IOException refused) {
      throw new MachineException(
          "cannot freeze a node (%s); this requires Linux 5.2 or later"
              .formatted(refused.getMessage()));
    }
  }

  /** Writes a setting, if this computer has it. */
  private void write(String name, String value) {
    try {
      if (Files.exists(folder.resolve(name))) {
        Files.writeString(folder.resolve(name), value);
      }
    } catch (IOException unavailable) {
      // Memory is then not limited; the machines see how much they may use all the same.
    }
  }

  /** Whether all processes of the machine have ended, which takes them a moment. */
  boolean isEmpty() {
    try {
      return Files.readString(folder.resolve("cgroup.events")).contains("populated 0");
    } catch (IOException gone) {
      return true;
    }
  }

  /** Removes it with the groups below, all of whose processes have ended. */
  private void remove() {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> below = Files.list(folder)) {
      below.filter(Files::isDirectory).map(ControlGroup::new).forEach(ControlGroup::remove);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    try {
      Files.delete(folder);
    } catch (IOException busy) {
      // A process is about to end. The empty group takes no memory.
    }
  }
}
