package dev.synod.protocols.multileader;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.vector.VectorClock;
import org.jspecify.annotations.Nullable;

/** An observed-remove set (OR-Set): a removal removes the additions that this member has seen. */
record ObservedRemoveSet(DottedValues dotted) implements State {

  /** An empty set. */
  static final ObservedRemoveSet NONE = new ObservedRemoveSet(DottedValues.NONE);

  @Override
  public Value value() {
    return new Value.Sequence(dotted.distinct());
  }

  /**
   * The result does not say whether the element was in the set, since that could change with later
   * updates.
   */
  @Override
  public Value done() {
    return Value.NIL;
  }

  @Override
  public @Nullable Change change(
      Operation operation, SessionContext session, HybridLogicalClock clock) {
    return operation instanceof Operation.Apply(String key, String function, Value element)
        ? switch (function) {
          case "add" -> new Change.Replace(dotted.dotsOf(element), element);
          case "remove" -> new Change.Replace(dotted.dotsOf(element), null);
          default -> null;
        }
        : null;
  }

  @Override
  public State after(Update update) {
    return new ObservedRemoveSet(dotted.after(update));
  }

  @Override
  public State join(State other) {
    return new ObservedRemoveSet(dotted.join(((ObservedRemoveSet) other).dotted));
  }

  @Override
  public VectorClock past() {
    return dotted.past();
  }
}
