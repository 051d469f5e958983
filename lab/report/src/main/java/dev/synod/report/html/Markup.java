package dev.synod.report.html;

import java.util.List;

/** A part of a page. */
public sealed interface Markup permits Block, Element, Text, Markup.Fragment {

  /** A sequence of parts. */
  record Fragment(List<Markup> parts) implements Markup {
    public Fragment {
      parts = List.copyOf(parts);
    }
  }

  /** A sequence of parts. */
  static Markup all(List<? extends Markup> parts) {
    return new Fragment(List.copyOf(parts));
  }

  /** A sequence of parts. */
  static Markup all(Markup... parts) {
    return new Fragment(List.of(parts));
  }

  /** Nothing. */
  static Markup none() {
    return new Fragment(List.of());
  }

  /** A text, escaped when it is written. */
  static Markup text(String characters) {
    return new Text(characters);
  }
}
