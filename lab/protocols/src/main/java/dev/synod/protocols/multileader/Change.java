package dev.synod.protocols.multileader;

import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridTimestamp;
import dev.synod.time.vector.Dot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effect of an update on the state of its key. */
sealed interface Change {

  /** Replaces the value, unless it is from a later write. */
  record Write(Value value, HybridTimestamp time) implements Change {}

  /**
   * Removes the values that the client had seen, and adds one.
   *
   * @param seen the updates that added these values
   * @param value null if none is added
   */
  record Replace(List<Dot> seen, @Nullable Value value) implements Change {
    public Replace {
      seen = List.copyOf(seen);
    }
  }

  /** Adds to a counter. */
  record Increase(long by) implements Change {}
}
