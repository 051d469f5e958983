package dev.synod.protocols.multileader;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A multi-value register (MV-Register): all values that no later writer had seen. After a conflict
 * there are several.
 */
record MultiValueRegister(DottedValues dotted) implements State {

  /** A register that was never written. */
  static final MultiValueRegister NONE = new MultiValueRegister(DottedValues.NONE);

  /** Several values are returned as a sequence, in the same order at all members. */
  @Override
  public Value value() {
    List<DottedValues.Tagged> values = dotted.values();
    return switch (values.size()) {
      case 0 -> Value.NIL;
      case 1 -> values.getFirst().value();
      default -> new Value.Sequence(values.stream().map(DottedValues.Tagged::value).toList());
    };
  }

  /** Replaces the values that the session has seen, and no others. */
  @Override
  public @Nullable Change change(
      Operation operation, SessionContext session, HybridLogicalClock clock) {
    if (!(operation instanceof Operation.Write(String key, Value written))) {
      return null;
    }
    List<Dot> replaced = new ArrayList<>(dotted.dots());
    replaced.retainAll(session.values().getOrDefault(key, List.of()));
    return new Change.Replace(replaced, written);
  }

  @Override
  public State after(Update update) {
    return new MultiValueRegister(dotted.after(update));
  }

  @Override
  public State join(State other) {
    return new MultiValueRegister(dotted.join(((MultiValueRegister) other).dotted));
  }

  @Override
  public VectorClock past() {
    return dotted.past();
  }

  @Override
  public SessionContext seen(String key) {
    return SessionContext.of(dotted.past(), key, dotted.dots());
  }

  @Override
  public SessionContext seen(Update own) {
    return SessionContext.of(own.clock(), own.key(), List.of(own.dot()));
  }
}
