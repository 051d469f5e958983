package dev.synod.patterns.task;

import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.task.TaskOptions.AfterDeadLetter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Runs one attempt of a task, and decides what becomes of the task. */
record Delivery<T>(
    TaskRuntime runtime,
    String queue,
    ResultCodec<T> codec,
    TaskOptions options,
    Handler<T> handler) {
  private static final int MAX_REASON_CHARS = 1_000;
  private static final String ELLIPSIS = "...";

  /** The application's code. */
  sealed interface Handler<T> {}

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
    if (claimed.attempt() > options.attempts()) {
      String reason =
          "attempt %d did not finish; its process crashed or lost the lease"
              .formatted(claimed.attempt() - 1);
      return Optional.of(dead(claimed.lease(), reason));
    }
    Envelope envelope;
    T payload;
    try {
      envelope = Envelope.decode(claimed.payload());
      payload = envelope.open(codec);
    } catch (RuntimeException | LinkageError | StackOverflowError unreadable) {
      return Optional.of(
          dead(claimed.lease(), "unreadable payload: " + Failure.describe(unreadable)));
    }
    Scope context = DiagnosticContext.INSTALLED.restoreForTask(queue, envelope.context());
    try (context) {
      return attempt(held, payload);
    }
  }

  /** Events are reported before the span ends, so that their log lines have its trace ID. */
  private Optional<Settlement> attempt(HeldTask held, T payload) {
    ClaimedTask claimed = held.task();
    TaskLease lease = claimed.lease();
    Observer observer = runtime.observer();
    Observer.Span span = observer.beginTask(queue, lease.id(), claimed.attempt());
    long began = runtime.host().nanoTime();
    Throwable error = null;
    try {
      Optional<Settlement> settlement = call(claimed, payload);
      observer.happened(new TaskEvent.Succeeded(queue, lease.id(), since(began)));
      return settlement;
    } catch (TaskPostponedException postponed) {
      return Optional.of(postponed(lease, postponed.delay(), began));
    } catch (TakenOverException takenOver) {
      error = takenOver;
      observer.happened(new TaskEvent.LeaseLost(queue, lease.id()));
      return Optional.empty();
    } catch (Throwable failure) { // An error in one handler must not stop the queue.
      error = failure;
      return switch (held.interruption()) {
        case NONE -> Optional.of(failed(claimed, failure, began));
        case TIMEOUT -> Optional.of(failed(claimed, timeout(failure), began));
        case SHUTDOWN -> Optional.of(postponed(lease, Duration.ZERO, began));
        case LEASE_LOST -> {
          observer.happened(new TaskEvent.LeaseLost(queue, lease.id()));
          yield Optional.empty();
        }
      };
    } finally {
      span.end(error);
    }
  }

  private long since(long began) {
    return runtime.host().nanoTime() - began;
  }

  private Settlement postponed(TaskLease lease, Duration delay, long began) {
    runtime.observer().happened(new TaskEvent.Postponed(queue, lease.id(), since(began)));
    return new Settlement.Postponed(lease, delay);
  }

  private Optional<Settlement> call(ClaimedTask claimed, T payload) throws Exception {
    TaskLease lease = claimed.lease();
    Optional<String> key = Optional.ofNullable(claimed.key());
    Task task = new Task(queue, lease.id(), key, claimed.attempt(), lease.token(), claimed.age());
    return switch (handler) {
      case Plain<T>(TaskHandler<T> code) -> {
        code.handle(payload, task);
        yield Optional.of(new Settlement.Completed(lease));
      }
      // If the response to the commit is lost, the retry that follows has no effect, because the
      // token of a completed task is no longer valid.
      case Transactional<T>(TransactionalTaskHandler<T> code) ->
          runtime
              .transactions()
              .inNew(connection -> {
                runtime
                    .store()
                    .runHandler(
                        connection,
                        lease,
                        lent -> {
                          code.handle(payload, task, lent);
                          return true;
                        });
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

  private Settlement failed(ClaimedTask claimed, Throwable failure, long began) {
    TaskLease lease = claimed.lease();
    runtime
        .observer()
        .happened(
            new TaskEvent.Failed(queue, lease.id(), claimed.attempt(), failure, since(began)));
    String reason = Failure.describe(failure);
    if (failure instanceof TaskRejectedException || claimed.attempt() >= options.attempts()) {
      return dead(lease, reason);
    }
    long pause = options.backoff().pauseNanos(claimed.attempt(), runtime.host()::randomLong);
    return new Settlement.Retry(lease, Duration.ofNanos(pause), storable(reason));
  }

  private Settlement dead(TaskLease lease, String reason) {
    boolean blocksKey = options.afterDeadLetter() == AfterDeadLetter.BLOCK_KEY;
    return new Settlement.Dead(lease, blocksKey, storable(reason));
  }

  /** A reason that the database rejected would fail the whole poll, again and again. */
  static String storable(String reason) {
    StringBuilder text = new StringBuilder();
    String kept =
        reason.length() <= MAX_REASON_CHARS
            ? reason
            : reason.substring(0, MAX_REASON_CHARS - ELLIPSIS.length()) + ELLIPSIS;
    kept.codePoints()
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
        .forEach(text::appendCodePoint);
    return text.toString();
  }
}
