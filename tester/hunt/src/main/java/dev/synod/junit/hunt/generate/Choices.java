package dev.synod.junit.hunt.generate;

import dev.synod.junit.hunt.rows.StoredRow;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The option that a request takes at each decision. A decision is named after the path of its
 * field, as in {@code body.items.quantity}, unless it concerns the whole request.
 *
 * @param referents the column in which the application has looked up a field, by its decision
 */
record Choices(
    Map<String, Integer> options, Map<String, KnownRows.Referent> referents, Focus focus) {
  /** The rows that references take if they can, and those that they take only if they must. */
  record Focus(Set<StoredRow> wanted, Set<StoredRow> avoided) {
    int rankOf(StoredRow row) {
      return wanted.contains(row) ? 0 : avoided.contains(row) ? 2 : 1;
    }
  }

  /** Takes the first option everywhere. */
  static final Choices FIRST = new Choices(Map.of(), Map.of(), new Focus(Set.of(), Set.of()));

  /** Which client sends the request. */
  static final String CLIENT = "@client";

  /** Whether references prefer the oldest, the newest or the second row of a table. */
  static final String ROWS = "@rows";

  /** Whether a field that is named like a column prefers a new or a stored value. */
  static final String STORED = "@stored";

  /** Whether the request has all fields, only the required ones, or those and one other. */
  static final String FIELDS = "@fields";

  /** Whether the request has none of the headers that only code reads, all of them, or one. */
  static final String HEADERS = "@headers";

  Choices {
    options = Map.copyOf(options);
  }

  int at(String decision) {
    return options.getOrDefault(decision, 0);
  }

  Choices with(String decision, int option) {
    Map<String, Integer> changed = new HashMap<>(options);
    changed.put(decision, option);
    changed.remove(decision, 0);
    return new Choices(changed, referents, focus);
  }

  Choices with(String decision, KnownRows.Referent column) {
    Map<String, KnownRows.Referent> changed = new HashMap<>(referents);
    changed.put(decision, column);
    return new Choices(options, changed, focus).with(decision, 0);
  }

  Choices with(Focus other) {
    return new Choices(options, referents, other);
  }
}
