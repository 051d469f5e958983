package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TestTasks.Attempt;
import dev.synod.patterns.task.TestTasks.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Runs the tasks of one queue for {@link TestTasks}, one at a time. */
final class ManualWorker {
  /** How long a handler has to react to an interrupt. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  /** A search can stop early behind blocked keys. Each one passes hundreds of tasks. */
  private static final int MAX_SEARCHES = 100;

  private final Delivery<?> delivery;
  private final Host host;
  private final ManualTime time;
  private final OwnTasks own;
  private List<Lane> served = List.of();

  /** The rate limit is applied here, because the stored one is shared with other processes. */
  private long nextPermit;

  ManualWorker(Delivery<?> delivery, ManualTime time, OwnTasks own) {
    this.delivery = delivery;
    this.host = delivery.runtime().host();
    this.time = time;
    this.own = own;
    this.nextPermit = time.nanoTime();
  }

  /** Returns the time until the rate limit allows an attempt, which can be negative. */
  Duration untilPermit() {
    return Duration.ofNanos(nextPermit - time.nanoTime());
  }

  /** Runs the next task, or returns empty if the store has none to offer. */
  Optional<Attempt> runNext() throws InterruptedException {
    Optional<ClaimedTask> claimed = claim();
    if (claimed.isEmpty()) {
      return Optional.empty();
    }
    ClaimedTask task = claimed.get();
    if (!own.claimed(delivery.queue(), task.lease())) {
      settle(new Settlement.Postponed(task.lease(), Duration.ZERO));
      throw OwnTasks.foreign(delivery.queue(), task.lease().id());
    }
    delivery
        .execution()
        .rateLimit()
        .ifPresent(rate -> nextPermit = time.nanoTime() + rate.period().toNanos() / rate.tasks());
    Instant began = time.now();
    HeldTask held = new HeldTask(task, host.nanoTime());
    held.startedAt = held.leasedAt;
    held.history = AttemptHistory.failures(task.attempt() - 1).with(sentBefore(task));
    Optional<Settlement> settlement = run(held);
    settlement.ifPresentOrElse(this::settle, () -> requireCompleted(held));
    return Optional.of(
        new Attempt(
            delivery.queue(),
            task.lease().id(),
            Optional.empty(),
            task.attempt(),
            began,
            settlement.map(end -> outcome(held, end)).orElse(Outcome.SUCCEEDED),
            Optional.ofNullable(held.failure)));
  }

  private SentRequests sentBefore(ClaimedTask task) {
    if (task.attempt() == 1) {
      return SentRequests.UNKNOWN; // The run reads the note itself, if a request needs it.
    }
    return delivery
        .runtime()
        .store()
        .find(delivery.queue(), task.lease().id())
        .flatMap(stored -> AttemptHistory.in(stored.note()))
        .filter(history -> history.attempts() == task.attempt() - 1)
        .map(AttemptHistory::sent)
        .orElse(SentRequests.UNKNOWN);
  }

  /** An attempt also has no settlement if it has lost its task, or if its thread has died. */
  private void requireCompleted(HeldTask held) {
    TaskLease lease = held.task().lease();
    if (delivery
        .runtime()
        .store()
        .find(delivery.queue(), lease.id())
        .filter(task -> task.state() == TaskState.COMPLETED && task.token() == lease.token())
        .isEmpty()) {
      throw new IllegalStateException(
          ("The attempt of %s has no result. Either a worker outside this test has taken the task"
                  + " over, or the handler's thread has failed; see the log")
              .formatted(delivery.name(held)),
          held.failure);
    }
  }

  private static Outcome outcome(HeldTask held, Settlement settlement) {
    return switch (settlement) {
      case Settlement.Completed completed -> Outcome.SUCCEEDED;
      case Settlement.Postponed later -> held.failure == null ? Outcome.POSTPONED : Outcome.FAILED;
      case Settlement.Retry retry -> Outcome.FAILED;
      case Settlement.Dead dead -> Outcome.DEAD_LETTERED;
    };
  }

  private Optional<ClaimedTask> claim() {
    for (int search = 0; search < MAX_SEARCHES; search++) {
      Poll.Response response = poll(List.of(), 1);
      if (!response.claimed().isEmpty() || response.nextDue().filter(Duration::isZero).isEmpty()) {
        return response.claimed().stream().findFirst();
      }
    }
    return Optional.empty();
  }

  private Poll.Response poll(List<Settlement> settlements, int limit) {
    Duration lease = delivery.options().lease();
    Poll poll = new Poll(delivery.queue(), settlements, List.of(), lease, limit, 0);
    Dispatch dispatch = new Dispatch(poll, served, Optional.empty());
    Dispatch.Result result = delivery.runtime().store().dispatch(dispatch);
    served = dispatch.servedAfter(result);
    return result.response();
  }

  /**
   * The handler gets a thread of its own, as in production. In the test's thread, it would see the
   * test's security context and request, and pass although it depends on them.
   */
  private Optional<Settlement> run(HeldTask held) throws InterruptedException {
    AtomicReference<Settlement> settlement = new AtomicReference<>();
    Runnable work = () -> delivery.run(held).ifPresent(settlement::set);
    String name = "task " + delivery.queue();
    Host.Task thread =
        delivery.execution().virtualThreads()
            ? host.startDetached(name, work)
            : host.startWatch(name, work);
    held.thread = thread;
    try {
      if (!thread.joinUntil(held.startedAt + delivery.options().timeout().toNanos())) {
        held.interrupt(HeldTask.Interruption.TIMEOUT, host.nanoTime());
        if (!thread.joinUntil(host.nanoTime() + GRACE.toNanos())) {
          String reason = "the handler of " + delivery.name(held) + " ignored its timeout";
          throw new IllegalStateException(reason, held.sample().asTimeout(reason));
        }
      }
    } catch (InterruptedException interrupt) {
      held.interrupt(HeldTask.Interruption.SHUTDOWN, host.nanoTime());
      throw interrupt;
    }
    return Optional.ofNullable(settlement.get());
  }

  private void settle(Settlement settlement) {
    String queue = delivery.queue();
    if (!poll(List.of(settlement), 0).skipped().isEmpty()) {
      throw new IllegalStateException(
          "Cannot finish task '%s' in queue '%s', because an open transaction has locked it"
              .formatted(settlement.lease().id(), queue));
    }
    if (settlement instanceof Settlement.Dead(var lease, var blocks, var note)) {
      String reason = AttemptHistory.reasonIn(note);
      TaskEvent event = new TaskEvent.DeadLettered(queue, lease.id(), blocks, reason);
      delivery.runtime().observer().happened(event);
    }
  }
}
