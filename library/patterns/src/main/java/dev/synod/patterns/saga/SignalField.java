package dev.synod.patterns.saga;

import java.util.List;

/**
 * A component of a signal's payload, for which an operator enters a string.
 *
 * @param name the component's name; the names of nested records are joined with dots
 * @param type the simple name of the Java type, such as {@code long} or {@code Instant}, or {@code
 *     enum}. A {@code List}, {@code Set} or {@code Map} can only be left empty.
 * @param choices the valid values of an enum or a boolean; otherwise empty
 * @param required false if the component is annotated with {@code @Nullable} or is a collection
 */
public record SignalField(String name, String type, List<String> choices, boolean required) {
  public SignalField {
    choices = List.copyOf(choices);
  }
}
