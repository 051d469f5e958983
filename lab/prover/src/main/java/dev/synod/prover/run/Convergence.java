package dev.synod.prover.run;

import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.simulator.fault.Fault;

/** When replicas that may diverge have to agree, and which reads show whether they do. */
final class Convergence {

  /** Random bits that give a delay at the 99.9th percentile. */
  private static final long LONG_SYNC = Long.MIN_VALUE | 1L << 53;

  private Convergence() {}

  /**
   * The instant from which all replicas have to return the same, if nothing is written from now on.
   * Effects of faults outlast the faults: delayed messages and those queued behind them, clocks
   * that stand still, a sync on a slow disk, and the backlog of a slow node.
   */
  static long instant(RunSpec spec, long nowNanos) {
    long quiet = nowNanos;
    for (Fault fault : spec.schedule().faults()) {
      long last = Math.min(fault.untilNanos(), spec.schedule().healNanos());
      long after =
          switch (fault) {
            case Fault.DelaySpike spike -> spike.maximumNanos();
            case Fault.Reordering reordering -> reordering.maximumNanos();
            case Fault.ClockJump jump -> Math.max(0, -jump.nanos());
            case Fault.SlowDisk slow ->
                (last - slow.fromNanos()) / slow.factor() * (slow.factor() - 1)
                    + slow.factor() * spec.latencies().sync().sample(LONG_SYNC);
            case Fault.SlowNode slow -> last - slow.fromNanos();
            default -> 0;
          };
      quiet = Math.max(quiet, last + after);
    }
    return quiet + spec.protocol().convergenceNanos();
  }

  /**
   * All writes, and the reads since an instant. Earlier reads may have been the last ones of a
   * client.
   */
  static History since(long nanos, History history) {
    return new History(
        history.calls().stream()
            .filter(
                call -> call.invoked() >= nanos || !(call.operation() instanceof Operation.Read))
            .toList());
  }
}
