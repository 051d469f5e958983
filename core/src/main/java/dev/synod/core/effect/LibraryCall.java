package dev.synod.core.effect;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A row of the resource {@code calls.txt}, which says what the calls of libraries do.
 *
 * @param result the type of the result if further rows depend on that type, or else empty
 */
public record LibraryCall(Action action, List<Trait> traits, String result) {

  private record Row(Pattern methods, LibraryCall call) {}

  private record Section(Pattern types, List<Row> rows) {}

  private static final List<Section> SECTIONS = readSections();
  private static final Function<String, Optional<LibraryCall>> ANNOTATIONS = methodsOf("@");

  /** Looks up a method of a type, whose name may be simple or qualified. */
  public static Optional<LibraryCall> of(String type, String method) {
    return methodsOf(type).apply(method);
  }

  /**
   * Returns the look-up for one type. Finding a type is slow, so frequent callers keep the result.
   */
  public static Function<String, Optional<LibraryCall>> methodsOf(String type) {
    List<Row> rows = findRows(type);
    return method ->
        rows.stream()
            .filter(row -> row.methods.matcher(method).matches())
            .map(Row::call)
            .findFirst();
  }

  /**
   * Returns whether a type has rows, beyond the last section, that its simple name does not select.
   */
  public static boolean listsType(String qualified) {
    String simple = qualified.substring(qualified.lastIndexOf('.') + 1);
    return SECTIONS.subList(0, SECTIONS.size() - 1).stream()
        .anyMatch(each ->
            each.types.matcher(qualified).matches() && !each.types.matcher(simple).matches());
  }

  /** Looks up an annotation by its simple name. */
  public static Optional<LibraryCall> ofAnnotation(String name) {
    return ANNOTATIONS.apply(name);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  private static List<Row> findRows(String type) {
    return SECTIONS.stream()
        .filter(section -> section.types.matcher(type).matches())
        .flatMap(section -> section.rows.stream())
        .toList();
  }

  private static List<Section> readSections() {
    List<Section> sections = new ArrayList<>();
    String sharedTraits = "";
    try (InputStream table =
        Objects.requireNonNull(LibraryCall.class.getResourceAsStream("calls.txt"))) {
      for (String line :
          new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (line.startsWith("[")) {
          String types = line.substring(1, line.lastIndexOf(']')).replace(' ', '|');
          sections.add(new Section(Pattern.compile("(.*\\.)?(" + types + ")"), new ArrayList<>()));
          sharedTraits = line.substring(line.lastIndexOf(']') + 1);
        } else if (!line.isBlank() && !line.startsWith("#")) {
          sections.getLast().rows.add(parseRow(List.of((line + sharedTraits).split(" +", -1))));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return sections;
  }

  private static Row parseRow(List<String> words) {
    String result = "";
    List<Trait> traits = new ArrayList<>();
    for (String word : words.subList(2, words.size())) {
      if (word.startsWith(">")) {
        result = word.substring(1);
      } else {
        traits.add(Trait.valueOf(word));
      }
    }
    return new Row(
        Pattern.compile(words.getFirst()),
        new LibraryCall(Action.valueOf(words.get(1)), List.copyOf(traits), result));
  }
}
