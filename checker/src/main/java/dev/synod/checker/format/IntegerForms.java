package dev.synod.checker.format;

import dev.synod.core.history.Value;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The integers of a sequence in one line. They are most of a history of lists, so they become forms
 * only for those who ask for one.
 */
final class IntegerForms extends AbstractList<Form> implements RandomAccess {

  private final long line;

  /** Each number, followed by its column. */
  private final long[] pairs;

  IntegerForms(long line, long[] pairs) {
    this.line = line;
    this.pairs = pairs;
  }

  @Override
  public Form get(int index) {
    Objects.checkIndex(index, size());
    return new Form.Int(new Position(line, (int) pairs[2 * index + 1]), pairs[2 * index]);
  }

  @Override
  public int size() {
    return pairs.length / 2;
  }

  Value value() {
    Value[] values = new Value[size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = Value.of(pairs[2 * i]);
    }
    return new Value.Sequence(List.of(values));
  }
}
