package dev.synod.patterns.saga;

import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.RequestResults;
import dev.synod.patterns.work.RequestResults.Request;
import dev.synod.patterns.work.RequestResults.Result;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the ended attempts of the current step may have sent.
 *
 * @param open the requests of a pivot that have succeeded or are unanswered
 */
record EarlierRequests(Extent extent, Map<Request, Result> open) {

  /** The room for the requests in the stored text. Earlier releases cut a text at 500. */
  private static final int MAX_CHARACTERS = 400;

  /** How much is known. It is stored by name, so the constants must keep their names. */
  enum Extent {
    /** No attempt has taken a key or made a call. */
    NOTHING,
    /** Each attempt has recorded its requests. */
    RECORDED,
    /** An attempt has left no record, as after a crash or in an earlier release. */
    UNRECORDED,
    /** More requests are open than could be stored. */
    TRUNCATED
  }

  static final EarlierRequests NOTHING = new EarlierRequests(Extent.NOTHING, Map.of());

  /** Requests may have been sent, but an operator answers for them. */
  static final EarlierRequests SETTLED = new EarlierRequests(Extent.RECORDED, Map.of());

  EarlierRequests {
    open = Collections.unmodifiableMap(new TreeMap<>(open));
  }

  boolean mayHaveSent() {
    return extent != Extent.NOTHING;
  }

  /** Returns this record after an attempt of another step than a pivot. */
  EarlierRequests after(boolean mayHaveSent) {
    return mayHaveSent ? atLeast(Extent.RECORDED) : this;
  }

  /** Returns this record after an attempt of a pivot that has failed. */
  EarlierRequests afterPivot(KeyedRequests attempt) {
    boolean mayHaveSent = !attempt.sealIfUnused();
    Map<Request, Result> results = attempt.results().all();
    Map<Request, Result> requests = openAfter(results);
    List<String> seen = results.keySet().stream().map(Request::key).toList();
    attempt.keys().named().stream()
        .filter(key -> !seen.contains(key))
        .forEach(key -> requests.put(Request.unseen(key), Result.UNANSWERED));
    return new EarlierRequests(extent, requests).after(mayHaveSent);
  }

  EarlierRequests atLeast(Extent least) {
    return extent.compareTo(least) < 0 ? new EarlierRequests(least, open) : this;
  }

  private Map<Request, Result> openAfter(Map<Request, Result> results) {
    Map<Request, Result> requests = new TreeMap<>(open);
    results.forEach((request, result) -> {
      if (result == Result.REPLACED) {
        requests.remove(request);
      } else if (result != Result.NOT_SENT) {
        requests.remove(Request.unseen(request.key()));
        requests.merge(request, result, Result::followedBy);
      }
    });
    requests.values().removeIf(result -> result == Result.DECLINED);
    return requests;
  }

  /** Returns the request that contradicts the refusal of a pivot, as a clause for the operator. */
  Optional<String> contradiction(KeyedRequests refusing) {
    Map<Request, Result> requests = openAfter(refusing.results().all());
    declinedByRefusal(refusing.results()).ifPresent(requests::remove);
    if (!requests.isEmpty()) {
      return Optional.of(describe(requests));
    }
    if (extent == Extent.TRUNCATED) {
      return Optional.of("earlier attempts have sent more requests than are on record");
    }
    // Programs outside strict mode keep compensating, unless they use named keys.
    boolean isChecked = refusing.run().id().isPresent() || !refusing.keys().named().isEmpty();
    return isChecked && leavesCrashUnresolved(refusing.results())
        ? Optional.of("an earlier attempt has left no record, and may have sent a request")
        : Optional.empty();
  }

  /** Returns whether an attempt is unrecorded, and the refusal rests on no participant's answer. */
  boolean leavesCrashUnresolved(RequestResults refusing) {
    return extent == Extent.UNRECORDED
        && !refusing.isGuarded()
        && declinedByRefusal(refusing).isEmpty()
        && !refusing.all().containsValue(Result.DECLINED);
  }

  private Optional<Request> declinedByRefusal(RequestResults refusing) {
    return refusing.declinedByRefusal().filter(request -> open.get(request) != Result.SUCCEEDED);
  }

  private static String describe(Map<Request, Result> requests) {
    var first = Collections.max(requests.entrySet(), Map.Entry.comparingByValue());
    String service = first.getKey().service();
    return "the request %swith the key %s %s%s"
        .formatted(
            service.isEmpty() ? "" : "to '" + service + "' ",
            first.getKey().key(),
            first.getValue() == Result.SUCCEEDED ? "has succeeded" : "may have taken effect",
            requests.size() == 1 ? "" : ", and " + (requests.size() - 1) + " more may have");
  }

  /** Returns the stored form, which has no colon; see {@link StoredTexts}. */
  String text() {
    StringBuilder requests = new StringBuilder();
    Extent stored = extent;
    for (Map.Entry<Request, Result> request : open.entrySet()) {
      String text =
          (request.getValue() == Result.SUCCEEDED ? " +" : " ?")
              + URLEncoder.encode(request.getKey().key(), StandardCharsets.UTF_8)
              + "@"
              + URLEncoder.encode(request.getKey().service(), StandardCharsets.UTF_8);
      if (requests.length() + text.length() <= MAX_CHARACTERS) {
        requests.append(text);
      } else {
        stored = Extent.TRUNCATED;
      }
    }
    return stored.name().toLowerCase(Locale.ROOT) + requests;
  }

  /**
   * Reads a {@linkplain #text text}.
   *
   * @throws IllegalArgumentException if the text is corrupt
   */
  static EarlierRequests parse(String text) {
    String[] words = text.split(" ", -1);
    Map<Request, Result> open = new TreeMap<>();
    for (int word = 1; word < words.length; word++) {
      String[] parts = words[word].substring(1).split("@", 2);
      open.put(
          new Request(
              URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
              URLDecoder.decode(parts[1], StandardCharsets.UTF_8)),
          words[word].startsWith("+") ? Result.SUCCEEDED : Result.UNANSWERED);
    }
    return new EarlierRequests(Extent.valueOf(words[0].toUpperCase(Locale.ROOT)), open);
  }
}
