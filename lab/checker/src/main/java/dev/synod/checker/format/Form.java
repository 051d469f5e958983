package dev.synod.checker.format;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A value of JSON or EDN, with its position in the file. */
sealed interface Form {

  /** The most characters of a form that a message shows. */
  int SHOWN = 60;

  Position at();

  /** What a keyword in EDN, or a string in JSON, names; null if the form is neither. */
  default @Nullable String name() {
    return null;
  }

  record Nil(Position at) implements Form {
    @Override
    public String toString() {
      return "nil";
    }
  }

  record Bool(Position at, boolean truth) implements Form {
    @Override
    public String toString() {
      return Boolean.toString(truth);
    }
  }

  record Int(Position at, long number) implements Form {
    @Override
    public String toString() {
      return Long.toString(number);
    }
  }

  record Text(Position at, String text) implements Form {
    @Override
    public String name() {
      return text;
    }

    @Override
    public String toString() {
      return '"' + text + '"';
    }
  }

  /** EDN's {@code :name}, without the colon. */
  record Keyword(Position at, String name) implements Form {
    @Override
    public String toString() {
      return ":" + name;
    }
  }

  /** A JSON array, an EDN vector or list. */
  record Sequence(Position at, List<Form> elements) implements Form {
    @Override
    public String toString() {
      return elements.toString();
    }
  }

  /** An EDN set, in the order of the file. */
  record Collection(Position at, List<Form> elements) implements Form {
    @Override
    public String toString() {
      return "#" + elements;
    }
  }

  /** A JSON object, an EDN map or record; names are strings or keywords. */
  record Mapping(Position at, List<Entry> entries) implements Form {

    /** The value of a name; null if there is none. */
    @Nullable Form get(String name) {
      for (Entry entry : entries) {
        if (name.equals(entry.name())) {
          return entry.value();
        }
      }
      return null;
    }

    @Override
    public String toString() {
      return "a map";
    }
  }

  /**
   * What a name of a mapping maps to.
   *
   * @param key the name as a form
   */
  record Entry(Form key, Form value) {

    /** The name; null if it is neither string nor keyword. */
    @Nullable String name() {
      return key.name();
    }
  }

  /** Values that histories do not use: decimals, symbols, characters, unknown tags. */
  record Other(Position at, String description) implements Form {
    @Override
    public String toString() {
      return description;
    }
  }

  /** The form, shortened for a message. */
  static String show(Form form) {
    return shorten(form.toString());
  }

  /** The text, shortened for a message. */
  static String shorten(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
