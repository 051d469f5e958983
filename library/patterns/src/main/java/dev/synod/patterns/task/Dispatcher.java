package dev.synod.patterns.task;

import static dev.synod.patterns.host.Deadlines.earliest;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The thread that polls one queue for this process. */
final class Dispatcher {
  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(1).toNanos();
  private static final Backoff AFTER_FAILURE =
      new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));

  /** How long interrupted handlers have to return their tasks during a shutdown. */
  private static final long LINGER_NANOS = Duration.ofSeconds(2).toNanos();

  /** How soon a shutdown sends a settlement again that has met a locked task. */
  private static final long RESEND_NANOS = Duration.ofMillis(100).toNanos();

  /** How long an idle dispatcher leaves its polls to the {@link Lookout}. */
  private static final long IDLE_NANOS = Duration.ofDays(1).toNanos();

  private final Delivery<?> delivery;
  private final TaskRuntime runtime;
  private final Host host;
  private final Host.Signal wake;
  private final HeldTasks held;
  private final CleanUp cleanUp;
  private final SearchPosition position = new SearchPosition();
  private final Pace pace = new Pace();
  private final AtomicBoolean notified = new AtomicBoolean();
  private final AtomicBoolean expecting = new AtomicBoolean();
  private final Lookout lookout;
  private final TransactionPermits permits;
  private final Lookout.Watcher watcher;
  private final AtomicReference<Lookout.@Nullable News> outlook = new AtomicReference<>();

  private List<Lane> served = List.of();
  private Host.@Nullable Task thread;
  private volatile boolean stopping;
  private volatile long stopDeadline;
  private volatile boolean interruptedAny;
  private long searchAt;

  /** When a search can find work, unless the queue changes before. */
  private long workAt;

  /**
   * When the leases end that were held at the previous search; empty once a search has followed
   * that time.
   */
  private OptionalLong leasesEndAt = OptionalLong.empty();

  private long pauseNanos;
  private int failures;

  /** What the dispatchers of a process take turns to use. */
  record Shared(
      Isolation isolation,
      HandlerThreads.Carriers carriers,
      Lookout lookout,
      TransactionPermits permits) {
    Shared() {
      this(new Isolation(), new HandlerThreads.Carriers(), new Lookout(), new TransactionPermits());
    }
  }

  private Dispatcher(Delivery<?> delivery, Shared shared) {
    this.delivery = delivery;
    this.runtime = delivery.runtime();
    this.host = runtime.host();
    this.wake = host.signal();
    this.held = new HeldTasks(delivery, shared, wake::raise);
    this.cleanUp = new CleanUp(runtime, delivery.queue(), delivery.options().retention());
    this.searchAt = host.nanoTime();
    this.workAt = searchAt;
    this.pauseNanos = delivery.options().pollInterval().toNanos();
    this.lookout = shared.lookout();
    this.permits = shared.permits();
    this.watcher = new Lookout.Watcher(delivery.queue(), pauseNanos, this::tellOf);
  }

  static Dispatcher start(Delivery<?> delivery, Shared shared) {
    Dispatcher dispatcher = new Dispatcher(delivery, shared);
    dispatcher.thread = dispatcher.host.startWatch("tasks " + delivery.queue(), dispatcher::run);
    return dispatcher;
  }

  /**
   * Polls now, and then at growing intervals. The caller's transaction may not have committed yet,
   * and not every store sends a notification when it does.
   */
  void expectWork() {
    expecting.set(true);
    notifyOfWork();
  }

  /** Returns whether a regular poll will learn of a task with this delay before it is due. */
  boolean pollsWithin(Duration delay) {
    return delay.compareTo(delivery.options().pollInterval()) >= 0;
  }

  private void notifyOfWork() {
    if (!notified.getAndSet(true)) {
      wake.raise();
    }
  }

  private void tellOf(Lookout.News news) {
    outlook.set(news);
    wake.raise();
  }

  void stopBy(long deadline) {
    stopDeadline = deadline;
    stopping = true;
    wake.raise();
  }

  /** Waits for the end after {@link #stopBy}, and returns whether all handlers finished in time. */
  boolean awaitStop() throws InterruptedException {
    long deadline = stopDeadline + 2 * LINGER_NANOS;
    boolean ended = thread == null || thread.joinUntil(deadline);
    cleanUp.awaitStop(deadline);
    return ended && !interruptedAny && delivery.problems().stuck().isEmpty();
  }

  private void run() {
    Scope watch = null;
    Scope share = null;
    try {
      while (!hasStopped()) {
        try {
          if (share == null) {
            share = joinPermits();
          }
          if (watch == null) {
            watch = runtime.store().watch(delivery.queue(), this::notifyOfWork);
          }
          followOutlook();
          poll();
          awaitWork();
        } catch (RuntimeException | Error failure) { // The cause may be fixed later.
          if (failure instanceof StoreException store && store.isClosed()) {
            return;
          }
          backOff(failure);
        }
      }
    } catch (InterruptedException ended) {
      // Only a shutdown of the process interrupts this thread.
    } finally {
      lookout.remove(watcher);
      cleanUp.stop();
      if (share != null) {
        share.close();
      }
      if (watch != null) {
        watch.close();
      }
    }
  }

  private void awaitWork() throws InterruptedException {
    long pollAt = held.nextReport(nextWake());

    SimulationHook.awaitPoll(
        wake,
        SimulationHook.Polled.TASKS,
        pollAt,
        () -> stopping || failures > 0 || held.hasSkipped() ? pollAt : held.nextReport(workAt));
  }

  private Scope joinPermits() {
    OptionalInt limit =
        delivery.handler() instanceof Delivery.Transactional<?>
            ? runtime.settings().maxTransactionalHandlers()
            : OptionalInt.empty();
    if (limit.isEmpty()) {
      return Scope.NONE;
    }
    TransactionPermits.Share share = permits.join(limit.getAsInt(), this::notifyOfWork);
    held.limitBy(share);
    return share::leave;
  }

  private boolean hasStopped() {
    if (!stopping) {
      return false;
    }
    held.returnReady();
    held.releaseRoom();
    long overdue = host.nanoTime() - stopDeadline;
    if (overdue >= 0 && held.interruptAll()) {
      interruptedAny = true;
    }
    return held.isIdle() || overdue >= LINGER_NANOS;
  }

  private long nextWake() {
    if (!stopping) {
      return earliest(searchAt, lookout.dueAt(watcher).orElse(searchAt));
    }
    long now = host.nanoTime();
    if (held.isIdle()) {
      return now;
    }
    long deadline = now - stopDeadline < 0 ? stopDeadline : stopDeadline + LINGER_NANOS;
    return held.hasSkipped() ? earliest(deadline, now + RESEND_NANOS) : deadline;
  }

  private void backOff(Throwable failure) throws InterruptedException {
    held.releaseRoom();
    // An outage is reported at growing intervals, so that it does not flood the log.
    if (Integer.bitCount(++failures) == 1) {
      host.report("polling task queue '" + delivery.queue() + "' failed; retrying", failure);
    }
    long pause = AFTER_FAILURE.pauseNanos(failures, host::randomLong);
    searchAt = host.nanoTime() + Math.min(pause, delivery.options().lease().toNanos() / 6);
    boolean wasStopping = stopping;
    while (wake.awaitUntil(searchAt) && stopping == wasStopping) {
      // Only a shutdown ends the pause early.
    }
  }

  /** An idle queue polls and cleans up only if its outlook shows work. */
  private void followOutlook() {
    if (stopping) {
      return;
    }
    long asked = host.nanoTime();
    lookout.lookIfDue(watcher, runtime.store(), asked, haveLeasesEnded(asked));
    Lookout.News news = outlook.getAndSet(null);
    boolean expired = lookout.dueAt(watcher).isEmpty();
    if (news != null) {
      long now = host.nanoTime();
      news.outlook().nextDue().ifPresent(due -> searchAt = earliest(searchAt, now + due.toNanos()));
      if (now - searchAt < 0) {
        followLeases(news, now);
      }
      workAt = earliest(searchAt, leasesEndAt.orElse(searchAt));
      Duration retention = delivery.options().retention();
      expired =
          news.outlook().oldestFinished().filter(age -> age.compareTo(retention) >= 0).isPresent();
    }
    if (expired) {
      cleanUp.startIfDue();
    }
  }

  /**
   * An outlook shows only the leases that have ended, so one more look follows the others. That
   * look schedules no further one, because the queues would otherwise wake each other forever.
   */
  private void followLeases(Lookout.News news, long now) {
    if (!news.followsLease()) {
      leasesEndAt = leaseEndFrom(now);
    } else if (haveLeasesEnded(now)) {
      leasesEndAt = OptionalLong.empty();
    }
  }

  private boolean haveLeasesEnded(long now) {
    return leasesEndAt.isPresent() && now - leasesEndAt.getAsLong() >= 0;
  }

  private OptionalLong leaseEndFrom(long now) {
    return OptionalLong.of(now + delivery.options().lease().toNanos() + watcher.intervalNanos());
  }

  private void poll() throws InterruptedException {
    HeldTasks.Report report = held.report();
    long sent = host.nanoTime();
    boolean hinted = notified.getAndSet(false);
    boolean search = hinted || report.anyFinished() || sent - searchAt >= 0;
    int limit = search && !stopping ? held.reserveRoom() : 0;
    if (search) {
      lookout.remove(watcher);
      // Without room, the next search follows the end of an attempt.
      searchAt = sent + delivery.options().pollInterval().toNanos();
      workAt = searchAt;
    }
    if (limit == 0 && report.settlements().isEmpty() && report.renewals().isEmpty()) {
      return;
    }
    Duration lease = delivery.options().lease();
    Poll request =
        new Poll(
            delivery.queue(),
            report.settlements(),
            report.renewals(),
            lease,
            limit,
            position.from(sent));
    Dispatch dispatch = new Dispatch(request, served, delivery.execution().rateLimit());
    Dispatch.Result result;
    try {
      result = SimulationHook.callStore(runtime.store(), () -> runtime.store().dispatch(dispatch));
    } catch (RuntimeException | Error failure) {
      held.restore(report);
      throw failure;
    }
    served = dispatch.servedAfter(result);
    held.accept(report, result, sent);
    if (result.response().claimed().size() < limit) {
      held.releaseRoom();
    }
    tell(request, result.response());
    failures = 0;
    if (limit > 0) {
      schedule(request, result.response(), sent);
    }
    long rest = pace.restNanos(dispatch, result, sent);
    if (rest > 0) {
      host.signal().awaitUntil(sent + rest); // Neither new tasks nor finished ones end a rest.
    }
  }

  private void schedule(Poll request, Poll.Response response, long sent) {
    long now = host.nanoTime();
    long interval = delivery.options().pollInterval().toNanos();
    // An empty poll must not move the search past a task whose transaction has yet to commit.
    long reached = response.claimed().isEmpty() ? request.from() : response.position();
    position.searched(request.from(), reached, sent, now);
    pauseNanos =
        expecting.getAndSet(false) ? FIRST_PAUSE_NANOS : Math.min(interval, 2 * pauseNanos);
    searchAt = now + pauseNanos;
    if (request.from() != 0) {
      searchAt = earliest(searchAt, position.rewindAt());
    } else if (pauseNanos == interval) {
      lookout.add(watcher, now);
      searchAt = now + IDLE_NANOS;
    }
    if (response.claimed().size() == request.limit()) {
      searchAt = now;
    }
    response.nextDue().ifPresent(due -> searchAt = earliest(searchAt, now + due.toNanos()));
    boolean sawAll = request.from() == 0 && response.claimed().size() < request.limit();
    workAt = sawAll ? now + response.nextDue().map(Duration::toNanos).orElse(IDLE_NANOS) : searchAt;
    // A store need not report the end of another worker's lease, so one more search follows it.
    leasesEndAt = haveLeasesEnded(sent) ? OptionalLong.empty() : leaseEndFrom(now);
    workAt = earliest(workAt, leasesEndAt.orElse(workAt));
  }

  private void tell(Poll request, Poll.Response response) {
    String queue = delivery.queue();
    // After a failed poll, a token can also be invalid because that poll was applied.
    boolean certain = failures == 0;
    for (Settlement settlement : request.settlements()) {
      if (response.skipped().contains(settlement)) {
        continue;
      }
      report(settlement, certain && response.lost().contains(settlement.lease()));
      if (certain && response.lost().contains(settlement.lease())) {
        if (settlement instanceof Settlement.Completed) {
          runtime.observer().happened(new TaskEvent.LeaseLost(queue, settlement.lease().id()));
        }
      } else if (settlement instanceof Settlement.Dead(var lease, var blocks, var note)) {
        String reason = AttemptHistory.reasonIn(note);
        runtime.observer().happened(new TaskEvent.DeadLettered(queue, lease.id(), blocks, reason));
      }
    }
  }

  private void report(Settlement settlement, boolean lost) {
    String queue = delivery.queue();
    String id = settlement.lease().id();
    switch (lost ? new Settlement.Postponed(settlement.lease(), Duration.ZERO) : settlement) {
      case Settlement.Completed completed -> LibraryStep.Kind.COMPLETES_TASK.report(queue, id);
      case Settlement.Retry retry -> LibraryStep.Kind.RETRIES_TASK.report(queue, id, retry.delay());
      case Settlement.Postponed postponed -> LibraryStep.Kind.POSTPONES_TASK.report(queue, id);
      case Settlement.Dead dead -> LibraryStep.Kind.DEAD_LETTERS_TASK.report(queue, id);
    }
  }
}
