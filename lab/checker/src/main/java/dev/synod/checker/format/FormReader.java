package dev.synod.checker.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the forms of a text one after another; collections may be entered instead. */
interface FormReader {

  /** The next form, or null at the end. */
  @Nullable Form next() throws IOException;

  /** How many values the last form has, at any depth. */
  int values();

  /** Whether the next form opens a vector or list; if so goes into it. */
  boolean enterSequence() throws IOException;

  /** Whether the next form opens a map; if so goes into it, where names and values alternate. */
  boolean enterMap() throws IOException;

  /** Whether the collection that was entered last ends here; if so leaves it. */
  boolean leave() throws IOException;

  /** The place of the next form, or of the end of the collection. */
  Position position() throws IOException;

  /** The map of keys and values, one after the other. */
  static Form.Mapping mapping(CharacterSource source, Position at, List<Form> elements) {
    if (elements.size() % 2 != 0) {
      throw source.error(
          at, "a map of " + elements.size() + " forms", "an even number: keys and values");
    }
    List<Form.Entry> entries = new ArrayList<>(elements.size() / 2);
    for (int i = 0; i < elements.size(); i += 2) {
      entries.add(new Form.Entry(elements.get(i), elements.get(i + 1)));
    }
    return new Form.Mapping(at, entries);
  }

  /** Refuses events that are nested too deep or have too many values. */
  static void requireRoom(CharacterSource source, int depth, int values) {
    if (depth > Limits.DEPTH) {
      throw source.error(
          source.position(), "collections nested deeper than " + Limits.DEPTH, "a flatter value");
    }
    if (values > Limits.VALUES_IN_EVENT) {
      throw source.error(
          source.position(),
          "an event of more than " + Limits.VALUES_IN_EVENT + " values",
          "smaller events");
    }
  }
}
