package dev.synod.junit.hunt.plan;

import dev.synod.junit.hunt.call.Call;
import dev.synod.junit.hunt.call.EndpointCall;
import dev.synod.junit.hunt.call.IdempotencyKey;
import dev.synod.junit.hunt.call.Recorded;
import dev.synod.junit.hunt.call.Uncopyable;
import dev.synod.junit.jdbc.Dump;
import dev.synod.junit.outcome.KeyNames;
import dev.synod.junit.outcome.Words;
import dev.synod.patterns.host.LibraryStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells from the rows whether a field such as {@code requestId} may be an idempotency key. */
final class RetryKeys {

  private RetryKeys() {}

  /** Returns whether the call has a key that is certain, or that the rows do not refute. */
  static boolean isPresent(Recorded recorded) {
    return recorded
        .call()
        .idempotencyKey()
        .filter(key -> key.certain() || !isRefuted(key, recorded))
        .isPresent();
  }

  /**
   * Returns the call with another ID, if it has an ID that its {@code @Idempotent} key leaves out.
   */
  static Optional<Call> withOtherId(Recorded recorded) {
    Call call = recorded.call();
    boolean leavesOutId =
        !(call instanceof EndpointCall)
            && call.idempotencyKey()
                .filter(key ->
                    key.certain()
                        && Stream.of(key.name().split("[^\\w-]+"))
                            .noneMatch(KeyNames::identifiesMessage))
                .isPresent();
    try {
      return Optional.of(call)
          .filter(any -> leavesOutId)
          .map(same ->
              same.with(field ->
                  KeyNames.identifiesMessage(field.name())
                      ? neighborOf(field.value())
                      : field.value()))
          .filter(other -> !other.fields().equals(call.fields()));
    } catch (Uncopyable rejected) {
      return Optional.empty();
    }
  }

  /** Returns the request with another key, if Synod's library has claimed its key. */
  static Optional<Call> withOtherKey(Recorded recorded) {
    return recorded.partners().steps().stream()
        .filter(step ->
            step.kind() == LibraryStep.Kind.CLAIMS_KEY && recorded.call() instanceof EndpointCall)
        .findFirst()
        .map(claim -> recorded.call().replacing(Map.of(claim.id(), neighborOf(claim.id()))))
        .filter(other -> !other.fields().equals(recorded.call().fields()));
  }

  /** Replaces the last character with a digit, which keeps a number or a UUID valid. */
  private static String neighborOf(String id) {
    return id.replaceFirst(".$", id.endsWith("1") ? "2" : "1");
  }

  private static boolean isRefuted(IdempotencyKey key, Recorded recorded) {
    return recorded.call().fields().stream()
        .filter(field -> field.name().equals(key.name()))
        .anyMatch(field ->
            recorded.before().databases().stream()
                .anyMatch(dump -> isOrdinaryData(field, dump, recorded.writes())));
  }

  /**
   * Returns whether a field names an existing row, or is stored only where it can occur twice or
   * refers to another row.
   *
   * @param written the tables that its call writes
   */
  static boolean isOrdinaryData(Call.Field field, Dump dump, Set<String> written) {
    String name = letters(field.name()).replaceFirst("^x", "");
    boolean stored = false;
    boolean storedAsKey = false;
    for (Dump.Table table : dump.tables()) {
      if (hasRow(table, name, field.value())) {
        return true;
      }
      for (Dump.Column column : table.columns()) {
        if (written.contains(table.name()) && letters(column.name()).equals(name)) {
          stored = true;
          storedAsKey |= dump.isOwnKey(table, column);
        }
      }
    }
    return stored && !storedAsKey;
  }

  /** A {@code requestId} may be the key of {@code item_requests}, or a key of that name. */
  private static boolean hasRow(Dump.Table table, String name, String value) {
    List<Dump.Column> key = table.columns().stream().filter(Dump.Column::key).toList();
    String subject = name.replaceFirst("id$", "");
    String rows = letters(table.name());
    return key.size() == 1
        && (letters(key.getFirst().name()).equals(name)
            || rows.endsWith(subject)
            || rows.endsWith(subject + "s"))
        && table.rows().stream()
            .anyMatch(row -> value.equals(row.get(table.columns().indexOf(key.getFirst()))));
  }

  private static String letters(String name) {
    return String.join("", Words.of(name).all());
  }
}
