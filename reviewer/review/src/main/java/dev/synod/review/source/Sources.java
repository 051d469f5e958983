package dev.synod.review.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of a review. It is the only way to open a file that another refers to, so that no path
 * or symbolic link leads out of the reviewed directories. A file that the user names makes its
 * directory a reviewed one.
 */
public final class Sources {

  public static final String OUTSIDE = "it is outside the directory that may be read";

  private final List<Path> roots = new ArrayList<>();
  private final Predicate<Path> permitted;
  private final Map<Path, SourceFile> files = new LinkedHashMap<>();
  private final Map<Path, SourceFile> opened = new HashMap<>();
  private final ValueBudget budget = ValueBudget.ofHeap();

  /**
   * Starts without files.
   *
   * @param arguments the reviewed files and directories
   * @param permitted a further condition for reading a path
   */
  public Sources(List<Path> arguments, Predicate<Path> permitted) {
    this.permitted = permitted;
    for (Path argument : arguments) {
      roots.add(real(argument));
      if (!Files.isDirectory(argument)) {
        roots.add(real(Objects.requireNonNullElse(key(argument).getParent(), argument)));
      }
    }
  }

  /** Ends a review whose thread is interrupted. The caller must discard any partial result. */
  public static void requireNotInterrupted() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
  }

  /** Adds a file to the review, unless it is already a part of it. */
  public void add(Path file, boolean named) {
    if (named || !files.containsKey(key(file))) {
      files.put(key(file), new SourceFile(file.normalize(), named, budget));
    }
  }

  /** Returns the files that are offered to the readers. */
  public List<SourceFile> all() {
    return List.copyOf(files.values());
  }

  /** Returns whether a file or directory may be read, after all symbolic links are resolved. */
  public boolean permits(Path path) {
    requireNotInterrupted();
    Path real = real(path.normalize());
    return roots.stream().anyMatch(real::startsWith) && permitted.test(path);
  }

  /**
   * Opens a file that another refers to. It need not be among {@link #all}, as in {@code
   * .terraform}. Returns nothing if it is no regular file, or is not {@link #permits permitted}.
   */
  public Optional<SourceFile> open(Path path) {
    if (!permits(path) || !Files.isRegularFile(path.normalize())) {
      return Optional.empty();
    }
    return Optional.of(
        opened.computeIfAbsent(
            key(path),
            key -> files.getOrDefault(key, new SourceFile(path.normalize(), false, budget))));
  }

  /** Returns whether a reader has {@link #open opened} the file because another refers to it. */
  public boolean wasOpened(SourceFile file) {
    return opened.containsKey(key(file.path()));
  }

  /** Returns the sorted entries of a directory, or nothing if it cannot or may not be listed. */
  public Optional<List<Path>> list(Path directory) {
    if (!permits(directory)) {
      return Optional.empty();
    }
    try (Stream<Path> entries = Files.list(directory.normalize())) {
      return Optional.of(entries.sorted().toList());
    } catch (IOException | UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the path below the reviewed directory that contains it, with forward slashes. */
  public String relative(Path path) {
    Path real = real(path.normalize());
    return roots.stream()
        .filter(root -> real.startsWith(root) && !real.equals(root))
        .map(root -> root.relativize(real))
        .max(Comparator.comparingInt(Path::getNameCount))
        .map(relative -> relative.toString().replace('\\', '/'))
        .orElse("");
  }

  private static Path key(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** A path that does not exist is where its nearest existing ancestor leads. */
  public static Path real(Path path) {
    Path absolute = path.toAbsolutePath();
    try {
      return absolute.toRealPath();
    } catch (IOException missing) {
      Path parent = absolute.getParent();
      return parent == null
          ? absolute
          : real(parent).resolve(String.valueOf(absolute.getFileName())).normalize();
    }
  }
}
