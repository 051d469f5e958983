package dev.synod.patterns.saga;

import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.RequestResults.Result;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the ended attempts of the current step may have sent.
 *
 * @param open the keys of a pivot whose requests have succeeded or are unanswered
 */
record EarlierRequests(Extent extent, Map<String, Result> open) {

  /** The room for the keys in the stored text. Earlier releases cut a text at 500 characters. */
  private static final int MAX_KEY_CHARACTERS = 400;

  /** How much is known. It is stored by name, so the constants must keep their names. */
  enum Extent {
    /** No attempt has taken a key or made a call. */
    NOTHING,
    /** Each attempt has recorded its keys. */
    RECORDED,
    /** An attempt has left no record, as after a crash or in an earlier release. */
    UNRECORDED,
    /** More keys are open than could be stored. */
    TRUNCATED
  }

  static final EarlierRequests NOTHING = new EarlierRequests(Extent.NOTHING, Map.of());

  /** Requests may have been sent, but no key is open, or an operator answers for the open ones. */
  static final EarlierRequests SETTLED = new EarlierRequests(Extent.RECORDED, Map.of());

  EarlierRequests {
    open = Collections.unmodifiableMap(new TreeMap<>(open));
  }

  boolean mayHaveSent() {
    return extent != Extent.NOTHING;
  }

  /** Returns this record after an attempt whose keys are of no further use. */
  EarlierRequests after(boolean mayHaveSent) {
    return mayHaveSent ? atLeast(Extent.RECORDED) : this;
  }

  /** Returns this record after an attempt of a pivot that has failed. */
  EarlierRequests afterPivot(KeyedRequests attempt) {
    Map<String, Result> keys = openAfter(attempt);
    Map<String, Result> seen = attempt.results().byKey();
    // A client that bypasses Synod may have sent a key that was taken.
    attempt.keys().named().stream()
        .filter(key -> !seen.containsKey(key))
        .forEach(key -> keys.putIfAbsent(key, Result.UNANSWERED));
    return new EarlierRequests(extent, keys).after(!attempt.sealIfUnused());
  }

  EarlierRequests atLeast(Extent least) {
    return extent.compareTo(least) < 0 ? new EarlierRequests(least, open) : this;
  }

  private Map<String, Result> openAfter(KeyedRequests attempt) {
    Map<String, Result> keys = new TreeMap<>(open);
    attempt.results().byKey().forEach((key, result) -> keys.merge(key, result, Result::followedBy));
    keys.values().removeIf(result -> result == Result.NOT_SENT || result == Result.DECLINED);
    return keys;
  }

  /**
   * Returns the request that contradicts the refusal of a pivot, as a clause for the operator.
   *
   * <p>Some providers decline with status 200, and some clients with an exception of their own. So
   * the refusal counts as the step's reading of its latest result, unless that key has succeeded
   * before.
   */
  Optional<String> contradiction(KeyedRequests refusing) {
    Map<String, Result> keys = openAfter(refusing);
    Optional<String> judged =
        refusing.results().judgedByApplication().filter(key -> open.get(key) != Result.SUCCEEDED);
    judged.ifPresent(keys::remove);
    if (!keys.isEmpty()) {
      return Optional.of(describe(keys));
    }
    // A step that passes on its whole key, as to a step guard, gets the participant's own answer.
    boolean hasAsked =
        judged.isPresent()
            || refusing.results().byKey().containsValue(Result.DECLINED)
            || refusing.keys().hasRunKey();
    return switch (extent) {
      case NOTHING, RECORDED -> Optional.empty();
      case UNRECORDED ->
          hasAsked || refusing.run().id().isEmpty()
              ? Optional.empty()
              : Optional.of("an earlier attempt has left no record, and may have sent a request");
      case TRUNCATED -> Optional.of("earlier attempts have sent more requests than are on record");
    };
  }

  private static String describe(Map<String, Result> keys) {
    Map.Entry<String, Result> first =
        Collections.max(keys.entrySet(), Map.Entry.comparingByValue());
    return "the request with the key %s %s%s"
        .formatted(
            first.getKey(),
            first.getValue() == Result.SUCCEEDED ? "has succeeded" : "may have taken effect",
            keys.size() == 1 ? "" : ", and %d more may have".formatted(keys.size() - 1));
  }

  /** Returns the stored form, which has no colon; see {@link StoredTexts}. */
  String text() {
    StringBuilder keys = new StringBuilder();
    Extent stored = extent;
    for (Map.Entry<String, Result> key : open.entrySet()) {
      String text =
          (key.getValue() == Result.SUCCEEDED ? " +" : " ?")
              + URLEncoder.encode(key.getKey(), StandardCharsets.UTF_8);
      if (keys.length() + text.length() <= MAX_KEY_CHARACTERS) {
        keys.append(text);
      } else {
        stored = Extent.TRUNCATED;
      }
    }
    return stored.name().toLowerCase(Locale.ROOT) + keys;
  }

  /**
   * Reads a {@linkplain #text text}.
   *
   * @throws IllegalArgumentException if the text is corrupt
   */
  static EarlierRequests parse(String text) {
    String[] words = text.split(" ", -1);
    Map<String, Result> open = new TreeMap<>();
    for (int word = 1; word < words.length; word++) {
      open.put(
          URLDecoder.decode(words[word].substring(1), StandardCharsets.UTF_8),
          words[word].startsWith("+") ? Result.SUCCEEDED : Result.UNANSWERED);
    }
    return new EarlierRequests(Extent.valueOf(words[0].toUpperCase(Locale.ROOT)), open);
  }
}
