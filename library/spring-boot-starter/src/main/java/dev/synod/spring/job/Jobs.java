package dev.synod.spring.job;

import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.ClaimResult;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.LockHandle;
import dev.synod.patterns.lock.LockNotAcquiredException;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.lock.Work;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a job unless another instance is running it, or has already run it for this schedule. */
final class Jobs {

  private static final Duration LEASE = Duration.ofSeconds(30);
  private static final Duration RETENTION = Duration.ofHours(1);

  private final Leases leases;
  private final DistributedLock lock;

  /**
   * Uses the strongest purpose that the store accepts: a job that runs twice after a failover is
   * better than one that never runs.
   */
  Jobs(Leases leases) {
    this.leases = leases;
    this.lock =
        new DistributedLock(
            leases,
            Purpose.CORRECTNESS.accepts(leases.store().capabilities())
                ? Purpose.CORRECTNESS
                : Purpose.EFFICIENCY);
  }

  /**
   * Runs a job, unless it is not this instance's turn.
   *
   * @return whether it ran
   */
  <X extends Exception> boolean run(Job job, ZonedDateTime now, Work<X> work)
      throws X, InterruptedException {
    if (!isDue(job, now)) {
      return false;
    }
    AtomicBoolean began = new AtomicBoolean();
    try {
      lock.executeWithLock(
          "job/" + job.name(),
          LEASE,
          Duration.ZERO,
          handle -> {
            began.set(true);
            within(job, handle, work);
            return true;
          });
      return true;
    } catch (LockNotAcquiredException busy) {
      if (began.get()) {
        throw busy; // the job itself threw it, for another lock
      }
      return false;
    }
  }

  /**
   * Whether this instance has claimed this run of the job. The claim is never released and expires.
   */
  private boolean isDue(Job job, ZonedDateTime now) throws InterruptedException {
    Duration pause = job.pause(now);
    if (!pause.isPositive()) {
      return true;
    }
    Limits limits = leases.store().capabilities().limits();
    Duration lease = pause.compareTo(limits.leastLease()) < 0 ? limits.leastLease() : pause;
    Claim turn =
        new Claim(
            job.name(),
            "job/" + job.name(),
            Bytes.utf8(JvmHost.processName()),
            Guard.absentOrExpired(),
            lease.compareTo(limits.greatestLease()) > 0 ? limits.greatestLease() : lease,
            RETENTION);
    return switch (leases.claim(turn, leases.deadline())) {
      case ClaimResult.Granted granted -> true;
      case ClaimResult.Refused refused -> false;
      case ClaimResult.Unknown(String reason) ->
          throw new StoreException(
              "job '%s' did not run: the store did not answer in time: %s"
                  .formatted(job.name(), reason),
              true,
              null);
    };
  }

  private <X extends Exception> void within(Job job, LockHandle handle, Work<X> work) throws X {
    if (job.atMost().isEmpty()) {
      work.run();
      return;
    }
    Duration atMost = job.atMost().get();
    // Releases the lock at the time limit, even if the job ignores its interrupt.
    Runnable over =
        leases.host().startAt("end " + job.name(), leases.deadlineIn(atMost), handle::close);
    try {
      Deadlines.ofJvm()
          .<Boolean, X>within(
              atMost,
              () -> {
                work.run();
                return true;
              });
    } finally {
      over.run();
    }
  }
}
