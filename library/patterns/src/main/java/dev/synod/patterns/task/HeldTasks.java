package dev.synod.patterns.task;

import static dev.synod.patterns.host.Deadlines.earliest;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.Turns;
import dev.synod.patterns.task.HeldTask.Interruption;
import dev.synod.patterns.work.Mutex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one queue that this process has claimed, and the threads that run them.
 *
 * <p>A poll costs the same commit for one task as for a hundred, so fast handlers are given more
 * tasks than can run at once. The surplus is what the handlers finish in {@link #PREFETCH_NANOS} at
 * their recent speed. Slow handlers get none, which leaves the tasks to other processes. A
 * prefetched task that does not start soon is returned to the queue. Prefetched tasks start by
 * priority and tenant, so they do not delay a task that is claimed after them.
 */
final class HeldTasks {
  private static final long PREFETCH_NANOS = Duration.ofMillis(20).toNanos();
  private static final long MAX_WAIT_NANOS = Duration.ofMillis(250).toNanos();
  private static final Duration NO_THREAD_DELAY = Duration.ofMillis(250);

  private final Delivery<?> delivery;
  private final Host host;
  private final TaskOptions options;
  private final Runnable onFinish;
  private final long renewalNanos;
  private final long waitNanos;
  private final Watchdog watchdog;
  private final CrashCheck crashes;
  private final HandlerThreads threads;
  private final Mutex mutex = new Mutex();
  private final Turns<HeldTask> ready = new Turns<>(List.of());
  private final List<HeldTask> running = new ArrayList<>();
  private final List<Settlement> settlements = new ArrayList<>();

  /** Settlements that the store skipped. They go with the next poll, but do not hasten it. */
  private final List<Settlement> skipped = new ArrayList<>();

  /** A moving average of the duration of an attempt. */
  private long attemptNanos = 4 * PREFETCH_NANOS;

  private boolean anyFinished;

  /** Null unless the queue's handler is transactional, and the process limits such handlers. */
  private volatile TransactionPermits.@Nullable Share permits;

  /**
   * What to send in the next poll.
   *
   * @param anyFinished whether an attempt has ended since the last report, which can make the next
   *     task of its key claimable
   */
  record Report(List<Settlement> settlements, List<TaskLease> renewals, boolean anyFinished) {}

  HeldTasks(Delivery<?> delivery, Dispatcher.Shared shared, Runnable onFinish) {
    this.delivery = delivery;
    this.host = delivery.runtime().host();
    this.options = delivery.options();
    this.onFinish = onFinish;
    this.watchdog = new Watchdog(delivery);
    this.crashes = new CrashCheck(delivery, shared.isolation());
    this.threads = new HandlerThreads(delivery, shared.carriers());
    this.renewalNanos = options.lease().toNanos() / 3;
    this.waitNanos = Math.min(MAX_WAIT_NANOS, renewalNanos);
  }

  /** Enforces timeouts, and takes the settlements that have accumulated. */
  Report report() {
    long now = host.nanoTime();
    for (HeldTask held : running(each -> now - watchdog.nextCheck(each) >= 0)) {
      if (watchdog.check(held, now)) {
        finish(held, held.tryDecide() ? watchdog.abandon(held) : Optional.empty());
      }
    }
    return locked(() -> {
      returnStale(now);
      settlements.addAll(skipped);
      skipped.clear();
      List<TaskLease> renewals = new ArrayList<>();
      for (HeldTask held : running) {
        if (held.needsLease() && now - held.leasedAt >= renewalNanos) {
          renewals.add(held.task().lease());
        }
      }
      Report report = new Report(List.copyOf(settlements), renewals, anyFinished);
      settlements.clear();
      anyFinished = false;
      return report;
    });
  }

  /** Makes the handlers run only with permits from now on. */
  void limitBy(TransactionPermits.Share share) {
    permits = share;
  }

  /** Returns the number of tasks to claim, and waits in line for the permits that are missing. */
  int reserveRoom() {
    TransactionPermits.Share share = permits;
    if (share == null) {
      return locked(() -> room(watchdog.slots()));
    }
    int room = locked(() -> room(share.want(Math.max(running.size(), watchdog.slots()))));
    startReady();
    return room;
  }

  /** Returns the permits for which this process holds no task. */
  void releaseRoom() {
    TransactionPermits.Share share = permits;
    if (share != null) {
      locked(() ->
          share.want(
              Math.min(running.size() + ready.size(), Math.max(running.size(), watchdog.slots()))));
      startReady();
    }
  }

  private int room(int slots) {
    // Tasks that wait for a slot could start closer together than a rate limit has spaced them.
    long ahead = delivery.execution().rateLimit().isPresent() ? 0 : PREFETCH_NANOS;
    long surplus = slots * (ahead / Math.max(1, attemptNanos));
    long room = freeSlots() + surplus - ready.size();
    return Math.clamp(room, 0, Math.max(0, Poll.MAX_TASKS - ready.size()));
  }

  private int freeSlots() {
    int free = watchdog.slots() - running.size();
    for (HeldTask stuck : delivery.problems().stuck()) {
      free += running.contains(stuck) ? 1 : 0;
    }
    TransactionPermits.Share share = permits;
    return share == null ? free : Math.min(free, share.held() - running.size());
  }

  /**
   * Puts back the settlements of a poll that failed, and interrupts the handlers whose leases have
   * expired. Workers that can reach the database may be running their tasks.
   */
  void restore(Report report) {
    locked(() -> settlements.addAll(0, report.settlements()));
    long now = host.nanoTime();
    interrupt(Interruption.LEASE_LOST, held -> hasExpired(held, now));
  }

  private boolean hasExpired(HeldTask held, long now) {
    return now - held.leasedAt >= options.lease().toNanos();
  }

  /** Applies the response to a poll that was sent at the given time, and starts handlers. */
  void accept(Report report, Dispatch.Result result, long sent) {
    Poll.Response response = result.response();
    Set<TaskLease> lost = new HashSet<>(response.lost());
    Set<TaskLease> renewed = new HashSet<>(report.renewals());
    interrupt(Interruption.LEASE_LOST, held -> lost.contains(held.task().lease()));
    locked(() -> {
      for (HeldTask held : running) {
        if (renewed.contains(held.task().lease())) {
          held.leasedAt = sent;
        }
      }
      skipped.addAll(response.skipped());
      for (int index = 0; index < response.claimed().size(); index++) {
        ready.add(result.lanes().get(index), new HeldTask(response.claimed().get(index), sent));
      }
      return true;
    });
    if (result.paused()) {
      returnReady();
    }
    startReady();
  }

  private void startReady() {
    long now = host.nanoTime();
    for (HeldTask held : locked(() -> takeReady(now))) {
      try {
        threads.start(() -> run(held), now);
      } catch (OutOfMemoryError noThread) {
        Settlement later = new Settlement.Postponed(held.task().lease(), NO_THREAD_DELAY);
        locked(() -> running.remove(held) && settlements.add(later));
        host.report("cannot start a thread for task queue '" + delivery.queue() + "'", noThread);
      }
    }
    announcePermits();
  }

  private void announcePermits() {
    TransactionPermits.Share share = permits;
    if (share != null) {
      share.announce();
    }
  }

  private List<HeldTask> takeReady(long now) {
    List<HeldTask> taken = new ArrayList<>();
    for (int free = freeSlots(); free > 0 && !ready.isEmpty(); free--) {
      HeldTask held = ready.take();
      held.startedAt = now;
      running.add(held);
      taken.add(held);
    }
    return taken;
  }

  private void run(HeldTask held) {
    Optional<Settlement> settlement = Optional.empty();
    try {
      held.thread = host.current();
      settlement = objection(held).or(() -> delivery.run(held));
    } finally {
      held.returned = true;
      delivery.problems().returned(held);
      finish(held, settlement);
      startReady();
      onFinish.run();
    }
  }

  /** Returns the settlement of a task whose handler must not start. */
  private Optional<Settlement> objection(HeldTask held) {
    Optional<Settlement> objection = crashes.objection(held).or(() -> watchdog.objection(held));
    // After a pause, another worker may already have run this task and later ones of its key.
    boolean late = hasExpired(held, host.nanoTime()) || held.interruption() != Interruption.NONE;
    return late && objection.isEmpty() ? Optional.of(unstarted(held)) : objection;
  }

  private void finish(HeldTask held, Optional<Settlement> settlement) {
    settlement.ifPresent(end -> crashes.settled(held, end));
    long took = Math.min(host.nanoTime() - held.startedAt, 4 * PREFETCH_NANOS);
    locked(() -> {
      TransactionPermits.Share share = permits;
      if (running.remove(held) && share != null) {
        share.release();
      }
      settlement.ifPresent(settlements::add);
      anyFinished = true;
      attemptNanos += (took - attemptNanos) / 4;
      return true;
    });
    announcePermits();
  }

  private void returnStale(long now) {
    for (HeldTask stale : ready.takeWhile(held -> now - held.leasedAt >= waitNanos)) {
      settlements.add(unstarted(stale));
      attemptNanos = 4 * PREFETCH_NANOS;
    }
  }

  private static Settlement unstarted(HeldTask held) {
    return new Settlement.Postponed(held.task().lease(), Duration.ZERO);
  }

  /** Returns the tasks that have not started to the queue. */
  void returnReady() {
    locked(() -> {
      ready.takeWhile(held -> true).forEach(held -> settlements.add(unstarted(held)));
      return true;
    });
  }

  /** Interrupts the running handlers, and returns whether there were any. */
  boolean interruptAll() {
    watchdog.stopWaiting();
    return interrupt(Interruption.SHUTDOWN, held -> true);
  }

  private boolean interrupt(Interruption why, Predicate<HeldTask> which) {
    List<HeldTask> found = running(which);
    found.forEach(held -> held.interrupt(why, host.nanoTime()));
    return !found.isEmpty();
  }

  private List<HeldTask> running(Predicate<HeldTask> which) {
    return locked(() -> running.stream().filter(which).toList());
  }

  boolean isIdle() {
    return locked(
        () -> running.isEmpty() && ready.isEmpty() && settlements.isEmpty() && skipped.isEmpty());
  }

  boolean hasSkipped() {
    return locked(() -> !skipped.isEmpty());
  }

  /** Returns when {@link #report} is next needed, or the given time if that is earlier. */
  long nextReport(long latest) {
    long now = host.nanoTime();
    return locked(() -> {
      long next = settlements.isEmpty() ? latest : now;
      for (HeldTask held : running) {
        next = earliest(next, watchdog.nextCheck(held));
        if (held.needsLease()) {
          next = earliest(next, held.leasedAt + renewalNanos);
        }
      }
      return ready
          .firsts()
          .map(held -> held.leasedAt + waitNanos)
          .reduce(next, (a, b) -> earliest(a, b));
    });
  }

  private <R> R locked(Supplier<R> work) {
    return mutex.locked(work);
  }
}
