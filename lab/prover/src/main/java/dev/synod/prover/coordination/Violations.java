package dev.synod.prover.coordination;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.campaign.PatternRun;
import dev.synod.prover.campaign.PatternRun.Broken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The first violation of each guarantee. */
public final class Violations {

  private final LongSupplier clock;
  private final Trace trace;
  private final Map<String, Broken> broken = new TreeMap<>();
  private long operations;

  public Violations(LongSupplier clock, Trace trace) {
    this.clock = clock;
    this.trace = trace;
  }

  /** Counts an action that is checked. */
  public void judged() {
    operations++;
  }

  public void broke(Guarantee guarantee, String who, String explanation) {
    trace.note(who, () -> PatternRun.VIOLATION + guarantee.id() + " is violated: " + explanation);
    broken.putIfAbsent(guarantee.id(), new Broken(guarantee, explanation, clock.getAsLong()));
  }

  public long operations() {
    return operations;
  }

  /** The violations, by time. */
  public List<Broken> broken() {
    List<Broken> all = new ArrayList<>(broken.values());
    all.sort((one, other) -> Long.compare(one.atNanos(), other.atNanos()));
    return all;
  }
}
