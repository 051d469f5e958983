package dev.synod.patterns.task;

import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskOptions.AfterDeadLetter;
import dev.synod.patterns.task.TaskProblem.Kind;
import dev.synod.patterns.work.Deadline;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.patterns.work.UnsafeRequestException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Runs one attempt of a task, and decides what becomes of the task. */
record Delivery<T>(
    TaskRuntime runtime,
    String queue,
    ResultCodec<T> codec,
    TaskOptions options,
    Execution execution,
    Handler<T> handler,
    QueueProblems problems) {
  private static final int MAX_REASON_CHARS = 1_000;
  private static final String ELLIPSIS = "...";
  private static final long MIN_REREAD_MILLIS = 1_000;
  private static final long MAX_REREAD_MILLIS = 10_000;

  /** Limits the claims of tasks that are known to be unreadable to about 100 per second. */
  private static final long REREAD_MILLIS_PER_TASK = 10;

  /** The application's code. */
  sealed interface Handler<T> {
    Object code();
  }

  record Plain<T>(TaskHandler<T> code) implements Handler<T> {}

  record Transactional<T>(TransactionalTaskHandler<T> code) implements Handler<T> {}

  /** Rolls back the changes of a handler whose task has been taken over. */
  private static final class TakenOverException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TakenOverException() {
      super("another worker has taken over the task", null, false, false);
    }
  }

  /** Returns the settlement to send, or empty if the task's row needs no further change. */
  Optional<Settlement> run(HeldTask held) {
    ClaimedTask claimed = held.task();
    Envelope envelope;
    T payload;
    try {
      envelope = Envelope.decode(claimed.payload());
      payload = envelope.open(codec);
    } catch (Envelope.CorruptException corrupt) {
      held.failure = corrupt;
      return Optional.of(dead(claimed.lease(), "unreadable payload: " + Failure.describe(corrupt)));
    } catch (Throwable unreadable) { // A codec in Kotlin can throw checked exceptions too.
      held.failure = unreadable;
      return Optional.of(leaveToOthers(held, unreadable));
    }
    Scope context = DiagnosticContext.INSTALLED.restoreForTask(queue, envelope.context());
    TaskRun run = new TaskRun(runtime, queue, held, envelope.run());
    UnitOfWork unit =
        UnitOfWork.NONE
            .attemptOf(run)
            .timingOutAt(
                new Deadline(runtime.host(), held.startedAt + options.timeout().toNanos()));
    KeyedRequests requests = unit.requests().orElseThrow();
    held.run = run;
    held.requests = requests;
    Scope entered = unit.enter();
    try (context;
        entered) {
      return attempt(held, payload, requests);
    } finally {
      requests.keys().end();
      problems.missingRunId.check(requests);
    }
  }

  /** Returns a task to the queue, because a newer instance may be able to read it. */
  private Settlement leaveToOthers(HeldTask held, Throwable unreadable) {
    TaskLease lease = held.task().lease();
    long byAge = Math.clamp(held.task().age().toMillis() / 4, MIN_REREAD_MILLIS, MAX_REREAD_MILLIS);
    Duration delay = Duration.ofMillis(byAge + REREAD_MILLIS_PER_TASK * problems.waitingCount());
    String reason =
        storable(
            SurveyedTask.UNREADABLE
                + " for a worker that can read it: "
                + Failure.describe(unreadable));
    problems.remind(
        Kind.UNREADABLE,
        "Cannot read the payload of "
            + name(held)
            + ". It waits for a worker that can, and so do"
            + " the later tasks of its key. If no deployment is in progress, deploy such a worker"
            + " or cancel the task",
        unreadable);
    if (problems.waiting(Kind.UNREADABLE, lease.id(), reason, delay)) {
      try {
        annotate(held, held.history.note(reason));
      } catch (StoreException failure) {
        problems.forget(lease.id()); // The next claim writes the note.
      }
    }
    return new Settlement.Postponed(lease, delay);
  }

  /** Events are reported before the span ends, so that their log lines have its trace ID. */
  private Optional<Settlement> attempt(HeldTask held, T payload, KeyedRequests requests) {
    String id = held.task().lease().id();
    Observer observer = runtime.observer();
    Observer.Span span = observer.beginTask(queue, id, held.task().attempt());
    Throwable error = null;
    try {
      LibraryStep.Kind.RUNS_TASK.report(queue, id);
      Optional<Settlement> settlement = call(held, payload, requests);
      // A transactional handler has completed its task itself.
      (settlement.isEmpty() ? LibraryStep.Kind.COMPLETES_TASK : LibraryStep.Kind.RETURNS)
          .report(queue, id);
      if (!held.tryDecide()) {
        return Optional.empty();
      }
      observer.happened(new TaskEvent.Succeeded(queue, id, nanos(held)));
      return settlement;
    } catch (Throwable thrown) { // An error in one handler must not stop the queue.
      Throwable failure = requests.decisiveFailure(thrown);
      error = failure instanceof TaskPostponedException ? null : failure;
      return held.tryDecide() ? threw(held, failure, requests) : Optional.empty();
    } finally {
      span.end(error);
    }
  }

  private Optional<Settlement> threw(HeldTask held, Throwable failure, KeyedRequests requests) {
    if (failure instanceof TaskPostponedException later) {
      return Optional.of(postponed(held, later.delay(), true));
    }
    if (failure instanceof TakenOverException) {
      return lost(held);
    }
    if (failure instanceof UnsafeRequestException) {
      return Optional.of(failedAfter(requests, held, failure));
    }
    return switch (held.interruption()) {
      case NONE -> Optional.of(failedAfter(requests, held, failure));
      case TIMEOUT -> Optional.of(failedAfter(requests, held, timeout(failure)));
      case SHUTDOWN -> Optional.of(interruptedByShutdown(held, Duration.ZERO));
      case LEASE_LOST -> lost(held);
    };
  }

  /** Fails an attempt whose handler has returned, and records what the task may have sent. */
  private Settlement failedAfter(KeyedRequests requests, HeldTask held, Throwable failure) {
    if (execution.takesKeys()) {
      recordSent(held, !requests.sealIfUnused());
    }
    return retryOrDead(held, failure);
  }

  private static void recordSent(HeldTask held, boolean mayHaveSent) {
    held.history = held.history.with(Objects.requireNonNull(held.run).sentUntilNow(mayHaveSent));
  }

  private long nanos(HeldTask held) {
    return runtime.host().nanoTime() - held.startedAt;
  }

  Duration longestRest() {
    return execution
        .rateLimit()
        .map(rate -> rate.period().dividedBy(rate.tasks()))
        .filter(spacing -> spacing.compareTo(options.pollInterval()) > 0)
        .orElse(options.pollInterval());
  }

  String name(HeldTask held) {
    return "task '%s' in queue '%s'".formatted(held.task().lease().id(), queue);
  }

  boolean annotate(HeldTask held, String note) {
    return runtime.store().annotate(queue, held.task().lease(), note);
  }

  Optional<Settlement> lost(HeldTask held) {
    runtime.observer().happened(new TaskEvent.LeaseLost(queue, held.task().lease().id()));
    return Optional.empty();
  }

  /** An application allows a single attempt because its handler must not be repeated. */
  Settlement interruptedByShutdown(HeldTask held, Duration delay) {
    return options.attempts() == 1
        ? dead(
            held.task().lease(),
            "a shutdown interrupted the only attempt, which may have taken effect")
        : postponed(held, delay, false);
  }

  private Settlement postponed(HeldTask held, Duration delay, boolean isAsked) {
    TaskLease lease = held.task().lease();
    runtime.observer().happened(new TaskEvent.Postponed(queue, lease.id(), nanos(held)));
    Optional<String> reason = noteOfPostponement(held, isAsked);
    if (reason.isPresent()) {
      recordSent(held, true);
      if (!tryAnnotate(held, held.history.note(reason.get()))) {
        AttemptHistory counted = held.history.returned(held.task().attempt());
        return new Settlement.Retry(lease, delay, counted.note("postponed"));
      }
    }
    return new Settlement.Postponed(lease, delay);
  }

  /**
   * Returns the new note, if a postponed attempt may have sent what the present one denies. The
   * next claim has the same number, and must not take its requests for the first ones. In a first
   * attempt, only keys count, so that a task can poll for days before it pays.
   *
   * @param isAsked whether the handler has asked for the postponement, and has thus returned
   */
  private Optional<String> noteOfPostponement(HeldTask held, boolean isAsked) {
    KeyedRequests requests = held.requests;
    TaskRun run = held.run;
    if (requests == null || run == null || (isAsked && requests.sealIfUnused())) {
      return Optional.empty();
    }
    if (held.task().attempt() > 1) {
      return Optional.of(SurveyedTask.POSTPONED).filter(any -> run.isOnRecordAsUnsent());
    }
    if (requests.anyMayHaveArrived() || !requests.keys().named().isEmpty()) {
      return Optional.of(SurveyedTask.POSTPONED);
    }
    boolean maySendUnseen = requests.keys().hasRunKey() || (!isAsked && execution.takesKeys());
    return maySendUnseen && run.isOnRecordAsUnsent()
        ? Optional.of(TaskRun.POSTPONED_UNSEEN)
        : Optional.empty();
  }

  private boolean tryAnnotate(HeldTask held, String note) {
    try {
      return annotate(held, note);
    } catch (StoreException failure) {
      return false;
    }
  }

  private Optional<Settlement> call(HeldTask held, T payload, KeyedRequests requests)
      throws Exception {
    ClaimedTask claimed = held.task();
    TaskLease lease = claimed.lease();
    Optional<String> key = Optional.ofNullable(claimed.key());
    Task task = new Task(queue, lease.id(), key, claimed.attempt(), lease.token(), claimed.age());
    requests.keys().lendTo(task, requests.run().id());
    return switch (handler) {
      case Plain<T>(TaskHandler<T> code) -> {
        code.handle(payload, task);
        requests.requireNotStopped();
        yield Optional.of(new Settlement.Completed(lease));
      }
      // If the response to the commit is lost, the retry that follows has no effect, because the
      // token of a completed task is no longer valid.
      case Transactional<T>(TransactionalTaskHandler<T> code) ->
          runtime
              .transactions()
              .inNew(connection -> {
                try (OpenTransaction open = new OpenTransaction(runtime, connection)) {
                  held.transaction = open;
                  if (held.isStuck()) {
                    throw new TimeoutException("the wait for a connection outlasted the attempt");
                  }
                  runtime
                      .store()
                      .runHandler(
                          connection,
                          lease,
                          lent -> {
                            code.handle(payload, task, lent);
                            requests.requireNotStopped();
                            return true;
                          });
                }
                if (!runtime.store().complete(connection, queue, lease)) {
                  throw new TakenOverException();
                }
                return Optional.empty();
              });
    };
  }

  private TimeoutException timeout(Throwable cause) {
    TimeoutException timeout = new TimeoutException("timed out after " + options.timeout());
    timeout.initCause(cause);
    return timeout;
  }

  /** Fails an attempt whose handler has not returned, and may still send a request. */
  Settlement failed(HeldTask held, Throwable failure) {
    held.history = held.history.with(held.history.sent().afterUnrecorded());
    return retryOrDead(held, failure);
  }

  private Settlement retryOrDead(HeldTask held, Throwable failure) {
    held.failure = failure;
    TaskLease lease = held.task().lease();
    int attempt = held.task().attempt();
    runtime
        .observer()
        .happened(new TaskEvent.Failed(queue, lease.id(), attempt, failure, nanos(held)));
    if (failure instanceof UnsafeRequestException unsafe) {
      return dead(lease, held.history.deadLetterNote(String.valueOf(unsafe.getMessage())));
    }
    String reason = Failure.describe(failure);
    AttemptHistory history = held.history.returned(attempt);
    if (failure instanceof TaskRejectedException || history.failed() >= options.attempts()) {
      return dead(lease, history.deadLetterNote(reason));
    }
    long pause = options.backoff().pauseNanos(attempt, runtime.host()::randomLong);
    return new Settlement.Retry(lease, Duration.ofNanos(pause), history.note(reason));
  }

  Settlement dead(TaskLease lease, String reason) {
    boolean blocksKey = options.afterDeadLetter() == AfterDeadLetter.BLOCK_KEY;
    return new Settlement.Dead(lease, blocksKey, storable(reason));
  }

  /** A reason that the database rejected would fail the whole poll, again and again. */
  static String storable(String reason) {
    return storable(reason, "");
  }

  static String storable(String reason, String suffix) {
    StringBuilder text = new StringBuilder();
    int room = MAX_REASON_CHARS - suffix.length();
    String kept =
        reason.length() <= room ? reason : reason.substring(0, room - ELLIPSIS.length()) + ELLIPSIS;
    kept.codePoints()
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
        .forEach(text::appendCodePoint);
    return text.append(suffix).toString();
  }
}
