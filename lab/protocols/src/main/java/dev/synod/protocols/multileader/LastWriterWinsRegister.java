package dev.synod.protocols.multileader;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.hybrid.HybridTimestamp;
import dev.synod.time.vector.VectorClock;
import org.jspecify.annotations.Nullable;

/**
 * A last-writer-wins register (LWW-Register).
 *
 * @param time of the write, by the clock of the coordinating member
 * @param origin of the write; decides between equal times
 */
record LastWriterWinsRegister(Value value, HybridTimestamp time, long origin, VectorClock past)
    implements State {

  /** A register that was never written. */
  static final LastWriterWinsRegister NONE =
      new LastWriterWinsRegister(Value.NIL, SessionContext.NEVER, -1, VectorClock.empty());

  /**
   * The time is later than that of the current value, and of everything that the client has seen.
   */
  @Override
  public @Nullable Change change(
      Operation operation, SessionContext session, HybridLogicalClock clock) {
    if (!(operation instanceof Operation.Write(String key, Value written))) {
      return null;
    }
    HybridTimestamp seen = session.time().compareTo(time) > 0 ? session.time() : time;
    return new Change.Write(written, clock.receive(seen));
  }

  @Override
  public State after(Update update) {
    Change.Write write = (Change.Write) update.change();
    return join(
        new LastWriterWinsRegister(
            write.value(), write.time(), update.dot().node(), update.clock()));
  }

  @Override
  public State join(State other) {
    return isBefore((LastWriterWinsRegister) other) ? other : this;
  }

  private boolean isBefore(LastWriterWinsRegister other) {
    int order = time.compareTo(other.time);
    return order == 0 ? origin < other.origin : order < 0;
  }

  /** A write replaces the current value, whether the client has seen it or not. */
  @Override
  public VectorClock basis() {
    return VectorClock.empty();
  }

  @Override
  public SessionContext seen(String key) {
    return new SessionContext(past, time, SessionContext.NO_VALUES);
  }

  @Override
  public SessionContext seen(Update own) {
    return new SessionContext(
        own.clock(), ((Change.Write) own.change()).time(), SessionContext.NO_VALUES);
  }
}
