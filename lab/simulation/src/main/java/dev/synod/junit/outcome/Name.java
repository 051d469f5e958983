package dev.synod.junit.outcome;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The name of a table, column or field, and what the conventions of applications say about it. */
record Name(List<String> words) {

  private static final Pattern SECRET =
      Pattern.compile(
          ".*(passw(or)?d|passphrase|passcode|secret|token|credential|apikey|pinhash).*"
              + "|pass|pwd?|hash(ed)?|keys?|pin|t?otp|salt|jwt|cv[cv]|nonce|signature|cookie"
              + "|authorization|session");
  private static final Pattern SECRET_CODE =
      Pattern.compile(".*(verif|activat|reset|auth|confirm|recover|secur|access|invit|sms).*code");

  /** The last words of names that describe a secret instead of containing it. */
  private static final Set<String> DESCRIPTIONS =
      Set.of("count", "attempts", "type", "status", "used", "remaining");

  private static final Set<String> RANDOM = Set.of("token", "otp", "nonce", "salt");
  private static final Set<String> IDS = Set.of("id", "ids", "pk", "fk");
  private static final Set<String> REFERENCES =
      Set.of("ref", "reference", "key", "by", "parent", "owner", "identifier", "number", "no");
  private static final Set<String> WRAPPERS = Set.of("data", "result", "payload", "body");

  private static final Pattern QUANTITY =
      Pattern.compile(
          "balance|amount|total|sum|count|counter|quantity|qty|stock|price|cost|cents|credits?"
              + "|points|score|bytes|size|quota|used|usage|views|revenue|budget");

  private static final Pattern STAMP =
      Pattern.compile(
          "(last|gmt|date)?(updated?|modified|modify|modification|changed)"
              + "(at|on|by|date|time|datetime|timestamp|ts|user|byid)|"
              + "(last|gmt|date)(updated?|modified)");
  private static final Pattern VERSION =
      Pattern.compile("(row|lock|optlock|entity|jpa|object)?version|optlock");
  private static final Pattern HISTORY =
      Pattern.compile(".*(version|revision|histor|event|snapshot|journal|ledger).*");
  private static final Pattern STOPWATCH =
      Pattern.compile(
          "(duration|took|latency)(ms|millis|nanos)|elapsed.*|expiresin|retryafter"
              + "|(execution|processing|response)time(ms|millis)?");
  private static final Pattern QUEUE = Pattern.compile(".*(outbox|inbox|eventpublication).*");
  private static final Pattern DELIVERY =
      Pattern.compile(".*(attempt|retry|retries|lasterror|lockedby|claimedby|resubmission).*");

  static Name of(String name) {
    return new Name(Words.of(name).all());
  }

  /** Returns the same text for {@code updatedAt} and {@code UPDATED_AT}. */
  String joined() {
    return String.join("", words);
  }

  /** Returns the same text for the singular and the plural. */
  String stem() {
    String text = joined();
    text = text.endsWith("s") && !text.endsWith("ss") ? text.substring(0, text.length() - 1) : text;
    text = text.endsWith("e") ? text.substring(0, text.length() - 1) : text;
    return text.endsWith("y") ? text.substring(0, text.length() - 1) + "i" : text;
  }

  Name withoutLastWord() {
    return new Name(words.subList(0, words.size() - 1));
  }

  private String last() {
    return words.isEmpty() ? "" : words.getLast();
  }

  boolean isSecret() {
    return !DESCRIPTIONS.contains(last())
        && (words.stream().anyMatch(word -> SECRET.matcher(word).matches())
            || SECRET_CODE.matcher(joined()).matches());
  }

  boolean isRandom() {
    return RANDOM.contains(last());
  }

  /** Whether a large number is an amount, although it could be a time since 1970. */
  boolean isQuantity() {
    return QUANTITY.matcher(last()).matches() && !words.contains("last");
  }

  boolean isId() {
    return IDS.contains(last());
  }

  boolean mayRefer() {
    return REFERENCES.contains(last());
  }

  boolean isWrapper() {
    return words.isEmpty() || WRAPPERS.contains(joined());
  }

  /** Whether it says who last wrote a row or when, which a skipped update leaves unchanged. */
  boolean isStamp() {
    return STAMP.matcher(joined()).matches();
  }

  boolean isVersion() {
    return VERSION.matcher(joined()).matches();
  }

  /** Whether the rows of this table are versions of something, which the application numbers. */
  boolean isHistory() {
    return HISTORY.matcher(joined()).matches();
  }

  /** Whether it measures how long something took, which depends on the waits of a run. */
  boolean isStopwatch() {
    return STOPWATCH.matcher(joined()).matches();
  }

  /** Whether it counts or describes the attempts to deliver a row of this table. */
  boolean isDeliveryDetailOf(Name table) {
    return QUEUE.matcher(table.joined()).matches() && DELIVERY.matcher(joined()).matches();
  }
}
