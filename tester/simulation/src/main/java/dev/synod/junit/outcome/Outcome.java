package dev.synod.junit.outcome;

import dev.synod.core.api.Internal;
import java.io.Serializable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that the requests of a run left behind.
 *
 * @param before the rows before the first request
 * @param after the rows after the last request
 * @param replies the replies by the name of the request
 * @param numbers what further runs of a serial order have shown
 */
@Internal
public record Outcome(
    Rows before, Rows after, Map<String, Reply> replies, List<Effect> effects, LongNumbers numbers)
    implements Serializable {

  public Outcome {
    replies = Collections.unmodifiableMap(new LinkedHashMap<>(replies));
    effects = List.copyOf(effects);
  }

  /** Creates the outcome of a single run. */
  public Outcome(Rows before, Rows after, Map<String, Reply> replies, List<Effect> effects) {
    this(before, after, replies, effects, LongNumbers.UNKNOWN);
  }

  /** Returns the same outcome with this knowledge. */
  public Outcome with(LongNumbers known) {
    return new Outcome(before, after, replies, effects, known);
  }
}
