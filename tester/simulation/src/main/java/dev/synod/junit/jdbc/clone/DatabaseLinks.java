package dev.synod.junit.jdbc.clone;

import java.util.List;

/**
 * The ways in which a write to a database may change another database. A test that runs without a
 * clone could not undo such a change.
 *
 * @param found the name of each link, such as "the foreign server archive"
 * @param unchecked a caveat for each place that may hide a link
 */
public record DatabaseLinks(List<String> found, List<String> unchecked) {

  public DatabaseLinks {
    found = List.copyOf(found);
    unchecked = List.copyOf(unchecked);
  }
}
