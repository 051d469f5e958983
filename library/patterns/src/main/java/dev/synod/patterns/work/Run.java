package dev.synod.patterns.work;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What an attempt knows about the task, saga step or idempotent action that it belongs to. The
 * methods can read a store, so callers use them only when a request needs the answer.
 */
public interface Run {

  /** Whether an earlier attempt may have sent the requests of this one. */
  enum EarlierAttempts {
    /** This is the first attempt, or the earlier ones have recorded that they sent nothing. */
    NONE,
    /** An earlier attempt may have sent any request of this one. */
    POSSIBLE,
    /** A failed attempt leaves no record, so this attempt may or may not be the first. */
    UNRECORDED
  }

  /** Returns the kind of work and the names that the application has given it. */
  List<String> names();

  /**
   * Returns what distinguishes this run from all others with the same names, in any database. The
   * result is empty for work that was stored outside {@link StrictMode}, which keeps its keys.
   */
  Optional<String> id();

  /** Returns whether an earlier attempt may have sent requests. */
  EarlierAttempts earlierAttempts();

  /** Returns whether an earlier attempt may have sent a request more than the given time ago. */
  default boolean hasAttemptOlderThan(Duration time) {
    return false;
  }

  /** Returns whether a key is one that this run gives out by name. */
  default boolean isNamedKey(String key) {
    return false;
  }

  /** Returns whether a key is a named key of this run, or the key of a whole run with an ID. */
  default boolean isOwnKey(String key) {
    return isNamedKey(key);
  }

  /** Returns whether an earlier run may have sent a key, as the action before a compensation. */
  default boolean inheritsKey(String key) {
    return false;
  }

  /** Returns whether an inherited key may have been sent more than the given time ago. */
  default boolean hasInheritedKeyOlderThan(Duration time) {
    return false;
  }

  /** Returns whether an earlier attempt has tried to use this key for two requests. */
  default boolean isAmbiguous(String key) {
    return false;
  }

  /** Is told of a key that two requests have tried to use, before the second one fails. */
  default void markAmbiguous(String key) {}
}
