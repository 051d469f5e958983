package dev.synod.review.application.operation;

/**
 * The source of a value.
 *
 * @param effect the index of the effect that returned the value; negative for a parameter
 * @param field the field of the loaded entity, or the path of a parameter; empty for a whole result
 */
public record Origin(int effect, String field, Outcome outcome) {
  /** What a guard knows about the value. */
  public enum Outcome {
    ANY,
    PRESENT,
    ABSENT
  }

  public Origin(int effect, String field) {
    this(effect, field, Outcome.ANY);
  }

  /** Returns a parameter of the entry point, such as {@code order.} or {@code order.email.}. */
  public static Origin parameter(String path) {
    return new Origin(-1, path + ".");
  }

  /** Returns the guard of the effects that run only if this value is present or true. */
  public Origin present() {
    return new Origin(effect, field, Outcome.PRESENT);
  }

  /**
   * Returns the guard of the effects that are skipped, without an error, if this value is present.
   */
  public Origin absent() {
    return new Origin(effect, field, Outcome.ABSENT);
  }

  public boolean isParameter() {
    return effect < 0;
  }

  /** Returns whether two origins are equal, or one is a parameter that contains the other. */
  public boolean overlaps(Origin other) {
    return effect == other.effect
        && (isParameter()
            ? field.startsWith(other.field) || other.field.startsWith(field)
            : field.equals(other.field));
  }
}
