package dev.synod.patterns.call;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.UnitOfWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs up to two concurrent attempts, each in its own thread. The first answer wins, and the other
 * attempt is interrupted. The race fails only if all attempts have failed.
 */
final class Race<T extends @Nullable Object, X extends Exception> {

  private final Deadlines deadlines;
  private final long due;

  private final Host.Signal changed;
  private final AtomicReference<@Nullable Answer<T>> answer = new AtomicReference<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final AtomicInteger running = new AtomicInteger();
  private final List<Host.Task> tasks = new ArrayList<>();

  private final UnitOfWork unit;

  /** An answer, which may be null. */
  private record Answer<T extends @Nullable Object>(T value) {}

  /**
   * Creates a race.
   *
   * @param unit of the first attempt; if a second one can start, the first repetition of a loop
   */
  Race(Deadlines deadlines, long due, UnitOfWork unit) {
    this.unit = unit;
    this.deadlines = deadlines;
    this.due = due;
    changed = deadlines.host().signal();
  }

  /** Makes one attempt in its own thread, and gives it up when the caller's time is over. */
  static <T extends @Nullable Object, X extends Exception> T alone(
      Policy policy, Attempt<T, X> attempt) throws X {
    Deadlines deadlines = policy.deadlines();
    long now = deadlines.host().nanoTime();
    Race<T, X> race = new Race<>(deadlines, deadlines.caller().due(now), UnitOfWork.current());
    race.startAdmitted(policy.service(), attempt);
    race.isOverBy(now + Deadlines.FAR_NANOS);
    return race.result();
  }

  /** Starts the attempt that the calling thread's innermost call has admitted. */
  void startAdmitted(String name, Attempt<T, X> attempt) {
    Permit permit = deadlines.caller().permit();
    if (permit == null) {
      start(name, attempt, () -> {});
    } else {
      permit.share();
      start(name, attempt, permit::release);
    }
  }

  /**
   * Starts an attempt.
   *
   * @param atEnd runs once, before the caller sees the attempt's result, or if no thread starts
   */
  void start(String name, Attempt<T, X> attempt, Scope atEnd) {
    UnitOfWork own = tasks.isEmpty() ? unit : unit.repeated();
    running.incrementAndGet();
    try {
      tasks.add(deadlines.host().start(name, () -> run(attempt, own, atEnd)));
    } catch (RuntimeException | Error noThread) {
      atEnd.close();
      throw noThread;
    }
  }

  private void run(Attempt<T, X> attempt, UnitOfWork own, Scope atEnd) {
    try {
      T value;
      Scope entered = own.enter();
      try (atEnd;
          entered) {
        long now = deadlines.host().nanoTime();
        value = deadlines.within(now, due - now, attempt);
      }
      answer.compareAndSet(null, new Answer<>(value));
    } catch (Throwable thrown) { // errors too, or the caller would wait forever
      failure.compareAndSet(null, thrown);
    } finally {
      running.decrementAndGet();
      changed.raise();
    }
  }

  /** Waits for an answer or the last failure; false if there is neither by then. */
  boolean isOverBy(long instant) {
    try {
      while (answer.get() == null && running.get() > 0) {
        if (!changed.awaitUntil(instant)) {
          return answer.get() != null || running.get() == 0;
        }
      }
      return true;
    } catch (InterruptedException interrupted) {
      deadlines.caller().task.interrupt();
      if (answer.get() != null) {
        return true;
      }
      cancel();
      throw new CancellationException("interrupted while waiting for a response");
    }
  }

  /** The answer, or the first failure. */
  T result() throws X {
    cancel();
    Answer<T> first = answer.get();
    if (first != null) {
      return first.value();
    }
    Throwable thrown = Objects.requireNonNull(failure.get());
    if (thrown instanceof Error error) {
      throw error;
    }
    @SuppressWarnings("unchecked") // attempts throw only X or unchecked exceptions
    X exception = (X) thrown;
    throw exception;
  }

  private void cancel() {
    tasks.forEach(Host.Task::interrupt);
  }
}
