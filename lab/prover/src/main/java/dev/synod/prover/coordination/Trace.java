package dev.synod.prover.coordination;

import dev.synod.prover.campaign.PatternRun;
import dev.synod.prover.campaign.PatternRun.Line;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The trace of a run: counts of faults and, if the run is recorded, all events in words. */
public final class Trace {

  private final LongSupplier clock;
  private final boolean recording;
  private final Map<PatternFault, Long> faults = new EnumMap<>(PatternFault.class);
  private final Map<String, Long> activity = new TreeMap<>();
  private final List<Line> lines = new ArrayList<>();

  /**
   * An empty trace.
   *
   * @param clock the virtual time
   * @param recording whether to record events in words
   */
  public Trace(LongSupplier clock, boolean recording) {
    this.clock = clock;
    this.recording = recording;
  }

  /** A fault took effect. */
  public void fault(PatternFault kind, String who, Supplier<String> what) {
    faults.merge(kind, 1L, Long::sum);
    note(who, () -> PatternRun.FAULT + kind.label() + ": " + what.get());
  }

  /** Counts an event for the campaign. */
  public void counted(String name) {
    activity.merge(name, 1L, Long::sum);
  }

  /** Records an event. */
  public void note(String who, Supplier<String> what) {
    if (recording) {
      lines.add(new Line(clock.getAsLong(), who, what.get()));
    }
  }

  /** The faults that took effect, by label. */
  public Map<String, Long> faults() {
    Map<String, Long> counts = new TreeMap<>();
    faults.forEach((kind, count) -> counts.put(kind.label(), count));
    return counts;
  }

  public Map<String, Long> activity() {
    return Collections.unmodifiableMap(activity);
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }
}
