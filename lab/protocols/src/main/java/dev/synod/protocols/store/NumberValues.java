package dev.synod.protocols.store;

import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.List;

/** Stores numbers as the value of a key. */
public final class NumberValues {

  private NumberValues() {}

  /** The value with these numbers. */
  public static Value value(long... numbers) {
    return new Value.Sequence(Arrays.stream(numbers).mapToObj(Value::of).toList());
  }

  /** The numbers of a value; none if the key was never written. */
  public static long[] of(Value value) {
    return value instanceof Value.Sequence(List<Value> elements)
        ? elements.stream().mapToLong(NumberValues::one).toArray()
        : new long[0];
  }

  /** The number of a value; 0 if the key was never written. */
  public static long one(Value value) {
    return value instanceof Value.Int(long number) ? number : 0;
  }
}
