package dev.synod.junit.hunt.plan;

import dev.synod.junit.hunt.call.Call;
import dev.synod.junit.hunt.call.EndpointCall;
import dev.synod.junit.hunt.call.Recorded;
import dev.synod.junit.hunt.call.Uncopyable;
import dev.synod.junit.outcome.KeyNames;
import dev.synod.patterns.host.LibraryStep;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Calls that differ from a recorded one in a single value, which shows what a key or a lock covers.
 */
final class Neighbors {

  private Neighbors() {}

  /**
   * Returns the call with another ID, if it has an ID that its {@code @Idempotent} key leaves out.
   */
  static Optional<Call> withOtherId(Recorded recorded) {
    Call call = recorded.call();
    return call.idempotencyKey()
        .filter(key -> key.certain() && !(call instanceof EndpointCall))
        .filter(
            key -> Stream.of(key.name().split("[^\\w-]+")).noneMatch(KeyNames::identifiesMessage))
        .flatMap(key -> varying(call, field -> KeyNames.identifiesMessage(field.name())));
  }

  /** Returns the request with another key, if Synod's library has claimed its key. */
  static Optional<Call> withOtherKey(Recorded recorded) {
    return steps(recorded, LibraryStep.Kind.CLAIMS_KEY)
        .filter(claim -> recorded.call() instanceof EndpointCall)
        .findFirst()
        .flatMap(claim -> varying(recorded.call(), field -> field.value().equals(claim.id())));
  }

  /** Returns a call for each value in the name of its lock. These may still share a row with it. */
  static List<Call> withOtherLock(Recorded recorded) {
    return steps(recorded, LibraryStep.Kind.LOCKS)
        .limit(1)
        .flatMap(lock ->
            recorded.call().fields().stream()
                .filter(field -> hasPart(lock.subject(), field.value())))
        .distinct()
        .flatMap(field -> varying(recorded.call(), field::equals).stream())
        .toList();
  }

  private static boolean hasPart(String name, String value) {
    return Pattern.compile("(?<!\\d)" + Pattern.quote(value) + "(?!\\d)").matcher(name).find();
  }

  private static Stream<LibraryStep> steps(Recorded recorded, LibraryStep.Kind kind) {
    return recorded.partners().steps().stream().filter(step -> step.kind() == kind);
  }

  private static Optional<Call> varying(Call call, Predicate<Call.Field> varied) {
    try {
      return Optional.of(
              call.with(field -> varied.test(field) ? next(field.value()) : field.value()))
          .filter(other -> !other.fields().equals(call.fields()));
    } catch (Uncopyable rejected) {
      return Optional.empty();
    }
  }

  /** Replaces the last character with a digit, which keeps a number or a UUID valid. */
  private static String next(String id) {
    return id.replaceFirst(".$", id.endsWith("1") ? "2" : "1");
  }
}
