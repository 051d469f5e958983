package dev.synod.junit.outcome;

import dev.synod.core.api.Internal;
import dev.synod.core.effect.Vocabulary;
import java.util.regex.Pattern;

/** The names that headers, parameters and fields commonly have if they are idempotency keys. */
@Internal
public final class KeyNames {

  private static final Pattern POSSIBLE =
      Pattern.compile("x?(client)?request(id|key)|clienttoken|(command|operation)id");

  private static final Pattern OF_PAYLOADS = Pattern.compile("key|request(id|key)");

  private static final Pattern OF_MESSAGES = Pattern.compile("(event|message|msg)?(id|uuid)");

  private KeyNames() {}

  /** Returns whether a field of this name identifies its message, as opposed to the subject. */
  public static boolean identifiesMessage(String name) {
    return isCertain(name)
        || isPossible(name)
        || OF_MESSAGES.matcher(Name.of(name).joined()).matches();
  }

  /** Returns whether the name can mean nothing else. */
  public static boolean isCertain(String name) {
    return Vocabulary.IDEMPOTENCY_KEY.matches(Name.of(name).joined());
  }

  /** Returns whether it may also identify a trace or a row, as {@code X-Request-Id} does. */
  public static boolean isPossible(String name) {
    return POSSIBLE.matcher(Name.of(name).joined()).matches();
  }

  /** Returns whether a partner is trusted to recognize a repetition by this parameter or field. */
  static boolean isOfPayload(String name) {
    return isCertain(name) || OF_PAYLOADS.matcher(Name.of(name).joined()).matches();
  }
}
