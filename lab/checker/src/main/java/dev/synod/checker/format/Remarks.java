package dev.synod.checker.format;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a reader skipped or assumed in a file that it could read: sentences, each once. */
public final class Remarks {

  private final Set<String> texts = new LinkedHashSet<>();

  void add(String text) {
    texts.add(text);
  }

  /** The sentences, in the order in which they were made. */
  public List<String> all() {
    return List.copyOf(texts);
  }
}
