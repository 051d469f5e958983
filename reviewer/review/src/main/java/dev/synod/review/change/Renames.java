package dev.synod.review.change;

import dev.synod.engines.store.Location;
import dev.synod.review.source.Documents;
import dev.synod.review.source.Sources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the files that have results into the work tree. Git's own detection would miss a file
 * that was moved but not yet added.
 */
final class Renames {

  /** The share of common lines that Git also requires. */
  private static final double LEAST_SIMILARITY = 0.5;

  private static final int MOST_LINES = 100_000;
  private static final Pattern SPACES = Pattern.compile("\\s");

  private final Snapshot snapshot;
  private final Map<String, Path> successors = new HashMap<>();
  private final Map<String, Path> realPaths = new HashMap<>();
  private final Map<String, List<String>> lines = new HashMap<>();
  private final Map<String, Set<String>> words = new HashMap<>();

  Renames(Snapshot snapshot, Stream<Location> earlier, Stream<Location> current) {
    this.snapshot = snapshot;
    Pairs.of(
            absent(earlier, snapshot::current),
            absent(current, snapshot::earlier),
            file -> file.endsWith(".java"),
            this::similarity)
        .forEach((now, then) -> successors.put(then, real(now)));
  }

  private static List<String> absent(Stream<Location> results, UnaryOperator<Path> otherVersion) {
    return results
        .map(Location::file)
        .distinct()
        .filter(file -> !Files.exists(otherVersion.apply(Path.of(file))))
        .toList();
  }

  private double similarity(String earlier, String current) {
    Set<String> then = new HashSet<>(lines(earlier));
    Set<String> now = new HashSet<>(lines(current));
    double share =
        then.stream().filter(now::contains).count() / (double) Math.max(then.size(), now.size());
    boolean sameName =
        Objects.equals(Path.of(earlier).getFileName(), Path.of(current).getFileName());
    return share >= LEAST_SIMILARITY ? share + (sameName ? 1 : 0) : 0;
  }

  /** Returns the file of the work tree that an earlier one has become. It may not exist. */
  Path successor(Location earlier) {
    return successors.computeIfAbsent(earlier.file(), file -> snapshot.current(Path.of(file)));
  }

  boolean isSameFile(Location earlier, Location current) {
    return successor(earlier).equals(real(current.file()));
  }

  boolean isUntouched(Location earlier, Location current) {
    return isSameFile(earlier, current)
        && Snapshot.haveSameContent(Path.of(earlier.file()), Path.of(current.file()));
  }

  /** Returns a line near a location without its spaces; empty outside the file. */
  String line(Location at, int offset) {
    List<String> all = lines(at.file());
    int index = at.line() - 1 + offset;
    return index >= 0 && index < all.size() ? all.get(index) : "";
  }

  /** Returns whether a file contains an identifier. */
  boolean mentions(String file, String identifier) {
    return words
        .computeIfAbsent(
            file,
            any ->
                new HashSet<>(
                    List.of(
                        Documents.lenientText(Path.of(file))
                            .split("\\P{javaJavaIdentifierPart}+", -1))))
        .contains(identifier);
  }

  private Path real(String file) {
    return realPaths.computeIfAbsent(file, any -> Sources.real(Path.of(file)));
  }

  private List<String> lines(String file) {
    // A file that was too large to review is among those with results.
    return lines.computeIfAbsent(
        file,
        any ->
            Documents.lenientText(Path.of(file))
                .lines()
                .limit(MOST_LINES)
                .map(line -> SPACES.matcher(line).replaceAll(""))
                .toList());
  }
}
