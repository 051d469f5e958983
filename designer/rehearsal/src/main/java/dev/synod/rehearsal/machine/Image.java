package dev.synod.rehearsal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of a new Debian system, and those of packages over them. Both are made once, by
 * Debian's own tools, and kept in a folder: machines only read them.
 *
 * @param layers folders for the kernel's overlay file system, the uppermost first
 */
public record Image(List<Path> layers) {

  /** Debian's names for its releases, under which its archive has them. */
  private static final Map<String, String> NAMES = Map.of("12", "bookworm", "13", "trixie");

  private static final Duration LIMIT = Duration.ofMinutes(20);

  /** What every server has, or what a machine of a rehearsal needs. */
  private static final String BASE =
      "systemd,mount,passwd,hostname,procps,iproute2,openssl,ca-certificates";

  /** Services of real hardware and of people who log in. */
  private static final List<String> UNUSED =
      List.of(
          "console-getty.service",
          "dbus.service",
          "dbus.socket",
          "getty.target",
          "getty-static.service",
          "systemd-binfmt.service",
          "systemd-logind.service",
          "systemd-modules-load.service",
          "systemd-random-seed.service",
          "systemd-sysctl.service",
          "systemd-tmpfiles-setup-dev-early.service",
          "systemd-tmpfiles-setup-dev.service",
          "systemd-udevd.service",
          "systemd-update-utmp.service",
          "systemd-user-sessions.service",
          "timers.target");

  public Image {
    layers = List.copyOf(layers);
  }

  /**
   * A system with some packages, installed as {@code apt-get install} does.
   *
   * @param store the folder that keeps images
   * @param debian the number of the release
   */
  public static Image of(Path store, String debian, Collection<String> packages) {
    String release = NAMES.get(debian);
    if (release == null) {
      throw new MachineException(
          "Debian %s is not supported; the supported releases are %s"
              .formatted(debian, new TreeSet<>(NAMES.keySet())));
    }
    List<Path> folders = folders(store, release, packages);
    if (folders.stream().allMatch(Files::isDirectory)) {
      return image(folders);
    }
    ShellCommand.of("mkdir", "-p", store.toString()).require(LIMIT);
    try (FileChannel file =
        FileChannel.open(
            store.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      FileLock lock = file.lock();
      try {
        return made(store, release, folders, packages);
      } finally {
        lock.release();
      }
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /**
   * This image with some services that do not start.
   *
   * @param layer the directory for the additional layer
   */
  public Image masking(List<String> services, Path layer) {
    try {
      mask(layer, services.stream().map(name -> name + ".service").toList());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    return new Image(Stream.concat(Stream.of(layer), layers.stream()).toList());
  }

  private static void mask(Path root, List<String> names) throws IOException {
    Path units = Files.createDirectories(root.resolve("etc/systemd/system"));
    for (String unit : names) {
      Files.deleteIfExists(units.resolve(unit));
      Files.createSymbolicLink(units.resolve(unit), Path.of("/dev/null"));
    }
  }

  /**
   * The folders of a system with packages, the uppermost layer first. Their names change with what
   * every system has.
   */
  static List<Path> folders(Path store, String release, Collection<String> packages) {
    String base = "%s.%08x".formatted(release, Objects.hash(BASE, UNUSED));
    String name = String.join("+", new TreeSet<>(packages)).replaceAll("[^a-z0-9.+-]", "_");
    return packages.isEmpty()
        ? List.of(store.resolve(base))
        : List.of(store.resolve(base + "-" + name), store.resolve(base));
  }

  /** Removes the systems of a release, and what was installed over them, but for one. */
  static void removeOthers(Path store, String release, Path base) {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(store, release + "*")) {
      for (Path folder : folders) {
        if (!folder.getFileName().toString().startsWith(base.getFileName().toString())) {
          ShellCommand.of("rm", "-rf", folder.toString()).require(LIMIT);
        }
      }
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static Image image(List<Path> folders) {
    Path base = folders.getLast();
    return new Image(
        folders.stream().map(each -> each.equals(base) ? base : each.resolve("disk")).toList());
  }

  private static Image made(
      Path store, String release, List<Path> folders, Collection<String> packages) {
    if (!Files.isDirectory(folders.getLast())) {
      removeOthers(store, release, folders.getLast());
      makeBase(store, release, folders.getLast());
    }
    if (!Files.isDirectory(folders.getFirst())) {
      install(store, folders.getLast(), folders.getFirst(), packages);
    }
    return image(folders);
  }

  private static void makeBase(Path store, String release, Path base) {
    Path next = fresh(store, base);
    ShellCommand.of(
            "mmdebstrap", "--quiet", "--variant=apt", "--include=" + BASE, release, next.toString())
        .require(LIMIT);
    try {
      mask(next, UNUSED);
      // Keeps the engines' logs after the loss of their machine.
      Files.createDirectories(next.resolve("var/log/journal"));
      Files.move(next, base, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static void install(Path store, Path base, Path layer, Collection<String> packages) {
    Path next = fresh(store, layer);
    Path script = Resource.copy("install.sh", store);
    List<String> words =
        new ArrayList<>(
            List.of(
                "unshare",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "sh",
                script.toString(),
                base.toString(),
                next.toString()));
    words.addAll(packages);
    ShellCommand.of(words.toArray(String[]::new)).require(LIMIT);
    try {
      Files.move(next, layer, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** An empty folder for a new layer; removes an incomplete one. */
  private static Path fresh(Path store, Path result) {
    Path next = store.resolve(result.getFileName() + ".part");
    ShellCommand.of("rm", "-rf", next.toString()).require(LIMIT);
    return next;
  }
}
