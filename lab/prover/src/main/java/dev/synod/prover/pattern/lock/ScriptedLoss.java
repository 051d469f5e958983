package dev.synod.prover.pattern.lock;

import static dev.synod.prover.coordination.StoreWorld.LEASE_NANOS;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.coordination.StoreWorld;
import dev.synod.prover.coordination.StoreWorld.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The store loses the entry of a holder after the faults, as in a failover or when an operator
 * deletes it. The holder has to be told.
 */
record ScriptedLoss(StoreWorld world, Member member) {

  static final Guarantee TOLD =
      new Guarantee.Liveness(
          "loss-is-reported",
          "A holder whose entry is gone from the store is told so within a lease.",
          "the documentation of LockHandle.keep and LeaderElection.tryLead");

  /** Takes something, and has it renewed in the background. */
  interface Holder {
    /** Returns what releases it; empty if it was not granted. */
    Optional<Runnable> hold(Consumer<String> onLoss) throws InterruptedException;
  }

  /** Runs a holder of this key of the store. */
  void run(String key, Holder holder) throws InterruptedException {
    List<String> reasons = new ArrayList<>();
    Optional<Runnable> release = holder.hold(reasons::add);
    if (release.isEmpty()) {
      return;
    }
    member.sleep(member.random().between(0, LEASE_NANOS));
    world.engine().lose(key);
    member.sleep(LEASE_NANOS + LEASE_NANOS / 10);
    if (reasons.size() != 1) {
      String found =
          "%s lost %s, and was told %d times".formatted(member.name(), key, reasons.size());
      world.violations().broke(TOLD, member.name(), found);
    }
    release.get().run();
  }
}
