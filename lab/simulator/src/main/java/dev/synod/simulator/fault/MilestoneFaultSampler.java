package dev.synod.simulator.fault;

import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.fault.MilestoneFault.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Draws faults that start at milestones. The kinds of a seed share some triggers, so that several
 * faults coincide: one machine crashes when another is partitioned.
 */
final class MilestoneFaultSampler {

  private static final List<Direction> DIRECTIONS = List.of(Direction.values());
  private static final List<MilestoneFault.CrashAt.Moment> MOMENTS =
      List.of(MilestoneFault.CrashAt.Moment.values());
  private static final int MOST_SHARED = 6;

  private final FaultSampler sampler;
  private final List<Trigger> shared;
  private final List<Fault> faults = new ArrayList<>();

  MilestoneFaultSampler(FaultSampler sampler, List<Trigger> shared) {
    this.sampler = sampler;
    this.shared = shared;
  }

  /** The triggers that the kinds of one seed share. */
  static List<Trigger> shared(FaultSampler sampler) {
    List<Trigger> triggers = new ArrayList<>();
    if (!sampler.target().milestones().isEmpty()) {
      sampler.timesInAll(
          MOST_SHARED,
          () -> triggers.add(trigger(sampler, sampler.any(sampler.target().milestones()))));
    }
    return triggers;
  }

  List<Fault> crashes() {
    return draw(16, this::crash);
  }

  List<Fault> partitions() {
    return draw(32, this::partition);
  }

  List<Fault> holds() {
    return draw(16, this::hold);
  }

  List<Fault> pauses() {
    return draw(6, this::pause);
  }

  /** Lies of one member. Half of them wait for its own milestones. */
  List<Fault> lies(FaultKind kind, NodeId liar, int perMillion) {
    return draw(
        6,
        trigger ->
            new MilestoneFault.LieAt(
                sampler.chance(500_000) ? at(liar, trigger) : trigger,
                liar,
                kind,
                perMillion,
                lyingSpan()));
  }

  private static Trigger at(NodeId node, Trigger any) {
    return new Trigger(any.milestone(), any.nth(), node, any.fromNanos(), any.untilNanos());
  }

  /** Some lies never end, and some change only the messages of that instant. */
  private long lyingSpan() {
    if (sampler.chance(250_000)) {
      return MilestoneFault.LieAt.FOR_GOOD;
    }
    return sampler.chance(300_000) ? 0 : sampler.span(0.1, 10);
  }

  /** In some seeds all faults wait for the same kind of milestone, and follow one another. */
  private List<Fault> draw(int most, Function<Trigger, Fault> fault) {
    List<String> milestones = sampler.target().milestones();
    if (!milestones.isEmpty()) {
      String only = sampler.chance(400_000) ? sampler.any(milestones) : null;
      sampler.timesInAll(most, () -> faults.add(fault.apply(trigger(only))));
    }
    return faults;
  }

  private Trigger trigger(@Nullable String only) {
    if (sampler.chance(350_000)) {
      return sampler.any(shared);
    }
    return trigger(sampler, only == null ? sampler.any(sampler.target().milestones()) : only);
  }

  private static Trigger trigger(FaultSampler sampler, String milestone) {
    int nth = nth(sampler);
    NodeId watched = sampler.chance(700_000) ? null : sampler.node();
    long from = sampler.chance(250_000) ? 0 : sampler.instant();
    return new Trigger(milestone, nth, watched, from, sampler.target().faultNanos());
  }

  /** Most milestones are rare, so most faults wait for the first or second one. */
  private static int nth(FaultSampler sampler) {
    boolean soon = sampler.chance(650_000);
    return (int) (soon ? sampler.random().between(1, 2) : sampler.logarithmic(1, 40));
  }

  /** The node is partitioned from all others, or from some. */
  private Fault partition(Trigger trigger) {
    return new MilestoneFault.PartitionAt(trigger, direction(), others(), sampler.span(0.6, 5));
  }

  private Direction direction() {
    return sampler.chance(300_000) ? Direction.BOTH : sampler.any(DIRECTIONS);
  }

  private List<NodeId> others() {
    return sampler.chance(500_000) ? sampler.some() : sampler.target().nodes();
  }

  /** Often only the messages of that instant are held back, for several election timeouts. */
  private Fault hold(Trigger trigger) {
    long span = sampler.chance(400_000) ? 0 : sampler.span(0.02, 2);
    return new MilestoneFault.HoldAt(
        trigger, direction(), others(), span, span + sampler.span(0.5, 10));
  }

  private Fault crash(Trigger trigger) {
    List<NodeId> victims = sampler.chance(300_000) ? sampler.some() : List.of();
    return new MilestoneFault.CrashAt(
        trigger, victims, sampler.any(MOMENTS), sampler.span(0.02, 6));
  }

  private Fault pause(Trigger trigger) {
    return new MilestoneFault.PauseAt(trigger, sampler.span(0.1, 6));
  }
}
