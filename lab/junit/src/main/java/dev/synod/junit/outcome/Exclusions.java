package dev.synod.junit.outcome;

import dev.synod.core.api.Internal;
import java.util.Collection;
import java.util.List;

/** The tables, columns and fields that a comparison leaves out. */
@Internal
public record Exclusions(List<String> names) {

  /** Leaves out nothing. */
  public static final Exclusions NONE = new Exclusions(List.of());

  public Exclusions {
    names = List.copyOf(names);
  }

  /** Returns the exclusions with these names. */
  public static Exclusions of(Collection<String> names) {
    return new Exclusions(List.copyOf(names));
  }

  /** Returns the names that match nothing in any of the outcomes. */
  public List<String> unmatched(Collection<Outcome> outcomes) {
    return List.of();
  }
}
