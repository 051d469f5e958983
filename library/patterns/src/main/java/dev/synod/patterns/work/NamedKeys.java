package dev.synod.patterns.work;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The idempotency keys that one run gives out by name. Releases retry each other's work, so the
 * derivation must not change.
 *
 * <p>The second half of a key is a digest of the run and the first half. A run thus recognizes its
 * keys without their names, also one that an earlier attempt has stored.
 *
 * @param run the kind of work, and everything stored that identifies the run
 */
public record NamedKeys(List<String> run) {

  private static final int UUID_CHARACTERS = 36;

  /** The length of the first 64 bits in a UUID's text. */
  private static final int FIRST_HALF = 18;

  public NamedKeys {
    run = List.copyOf(run);
  }

  /**
   * Returns the key for a name, in the form of a version 4 UUID.
   *
   * @throws IllegalArgumentException if the name is blank
   */
  UUID of(String name) {
    if (name.isBlank()) {
      throw new IllegalArgumentException(
          "the name of an idempotency key is blank, expected one such as 'charge' or an item's ID");
    }
    return UUID.fromString(completed(digest("name", name).substring(0, FIRST_HALF)));
  }

  /** Returns whether a key is that of some name. */
  public boolean contains(String key) {
    return key.length() == UUID_CHARACTERS && key.equals(completed(key.substring(0, FIRST_HALF)));
  }

  private String completed(String firstHalf) {
    return firstHalf + digest("check", firstHalf).substring(FIRST_HALF);
  }

  private String digest(String purpose, String value) {
    return KeyDigest.of(Stream.concat(run.stream(), Stream.of(purpose, value)).toList());
  }
}
