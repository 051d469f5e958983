package dev.synod.mcp.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The directory of a project, and the changes that are planned for it. */
final class Project {

  private static final int MOST_BYTES = 1 << 20;

  private final Path root;

  /** The last change of each file, by its real path: clients may share files through links. */
  private final Map<Path, Change> planned = new LinkedHashMap<>();

  private final Map<Path, String> writes = new LinkedHashMap<>();

  Project(Path directory) {
    if (!Files.isDirectory(directory)) {
      throw new InstallException(directory + ": not a directory. To select a client, use --client");
    }
    try {
      root = directory.toRealPath();
    } catch (IOException broken) {
      throw new InstallException(directory + ": cannot write to directory", broken);
    }
  }

  Path root() {
    return root;
  }

  boolean has(String path) {
    return Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS);
  }

  /** The change that is already planned for a file, possibly under another path. */
  @Nullable Change plannedFor(String path) {
    return planned.get(resolve(path));
  }

  /** The content of a file after the changes planned so far; null if it does not exist. */
  @Nullable String read(String path) {
    Path file = resolve(path);
    if (writes.containsKey(file) || !Files.exists(file)) {
      return writes.get(file);
    }
    if (!Files.isRegularFile(file)) {
      throw new InstallException(path + ": not a regular file");
    }
    byte[] bytes;
    try (InputStream stream = Files.newInputStream(file)) {
      bytes = stream.readNBytes(MOST_BYTES + 1);
    } catch (IOException broken) {
      throw new InstallException(file + ": cannot read file", broken);
    }
    if (bytes.length > MOST_BYTES) {
      throw new InstallException(path + ": the file is larger than 1 MiB");
    }
    CharBuffer text = CharBuffer.allocate(bytes.length);
    boolean invalid =
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
    String valid = text.flip().toString();
    // UTF-16 without a byte order mark decodes as UTF-8 with zeros.
    int zero = valid.indexOf('\0');
    if (invalid || zero >= 0) {
      throw JsonText.errorAfter(
          path, zero < 0 ? valid : valid.substring(0, zero), "not UTF-8. Save the file as UTF-8");
    }
    return valid;
  }

  /** The real path of a file that need not exist. Links must lead to something in the project. */
  private Path resolve(String path) {
    Path real = root;
    Path named = Path.of("");
    for (Path name : Path.of(path)) {
      if (Files.exists(real) && !Files.isDirectory(real)) {
        throw new InstallException(named + ": not a directory");
      }
      named = named.resolve(name);
      real = real.resolve(name);
      if (Files.isSymbolicLink(real)) {
        try {
          real = real.toRealPath();
        } catch (IOException broken) {
          throw new InstallException(named + ": cannot follow symbolic link", broken);
        }
        if (!real.startsWith(root)) {
          throw new InstallException(
              named + ": symbolic link points outside the project, and was not followed");
        }
      }
    }
    return real;
  }

  void plan(Change change) {
    Path file = resolve(change.path());
    planned.put(file, change);
    if (change.writes()) {
      // Renaming would replace a file that its owner has made read-only.
      if (Files.exists(file) && !Files.isWritable(file)) {
        throw new InstallException(change.path() + ": cannot write file: permission denied");
      }
      writes.put(file, change.text());
    }
  }

  /**
   * Writes all files under temporary names, and then renames them. A full disk or a missing
   * permission therefore changes nothing, and no reader sees part of a file.
   */
  void write() {
    Deque<Path> created = new ArrayDeque<>();
    Path file = root;
    try {
      for (Map.Entry<Path, String> each : writes.entrySet()) {
        file = each.getKey();
        stage(file, each.getValue(), created);
      }
      for (Path each : writes.keySet()) {
        file = each;
        Files.move(temporary(file), file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException broken) {
      // A directory that already has a renamed file is not empty, and stays.
      created.forEach(each -> each.toFile().delete());
      throw new InstallException(root.relativize(file) + ": cannot write file", broken);
    }
  }

  private void stage(Path file, String text, Deque<Path> created) throws IOException {
    Path directory = root;
    for (Path name : root.relativize(file.resolve("..").normalize())) {
      directory = directory.resolve(name);
      if (!Files.isDirectory(directory)) {
        created.push(Files.createDirectory(directory));
      }
    }
    Path temporary = temporary(file);
    PosixFileAttributeView old = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (old == null || !Files.exists(file)) {
      created.push(Files.createFile(temporary));
      Files.write(temporary, bytes);
      return;
    }
    // The copy of a private configuration is never readable by others, and survives a crash.
    var permissions = old.readAttributes().permissions();
    created.push(Files.createFile(temporary, PosixFilePermissions.asFileAttribute(permissions)));
    Files.write(temporary, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    Files.setPosixFilePermissions(temporary, permissions);
  }

  private static Path temporary(Path file) {
    return file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
  }
}
