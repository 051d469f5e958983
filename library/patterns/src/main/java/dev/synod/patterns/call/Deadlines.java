package dev.synod.patterns.call;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.work.Deadline;
import dev.synod.patterns.work.UnitOfWork;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and enforces the deadlines of all threads in a process. Nested work never gets more time
 * than the enclosing work has left, and a thread is interrupted when its deadline expires.
 *
 * <p>Reading the system clock would dominate the overhead of a call. Instead, a watchdog thread
 * samples the clock {@value #LOOKS} times per shortest timeout, and calls use the latest sample as
 * their start time. A deadline can therefore expire up to two sampling intervals early. While no
 * calls are in progress, the watchdog samples the clock once per second.
 */
public final class Deadlines {

  /** A deadline that is farther ahead than this never passes. */
  static final long FAR_NANOS = Long.MAX_VALUE / 4;

  static final int LOOKS = 16;

  private static final long LEAST_INTERVAL_NANOS = 1_000_000;
  private static final long MOST_INTERVAL_NANOS = 1_000_000_000;

  private static final AtomicLongFieldUpdater<Deadlines> READING =
      AtomicLongFieldUpdater.newUpdater(Deadlines.class, "reading");

  private final Host host;
  private final Host.Signal alarm;
  private final boolean isOfASimulatedTest = SimulationHook.current() != null;
  private final AtomicBoolean watching = new AtomicBoolean();
  private final AtomicLong intervalNanos = new AtomicLong(MOST_INTERVAL_NANOS);
  private final AtomicReference<@Nullable Caller> arrivals = new AtomicReference<>();

  /** A thread-local value, since JDK 21 has no scoped values. */
  @SuppressWarnings("ThreadLocalUsage") // not static: each simulated process has its own threads
  private final ThreadLocal<@Nullable Caller> callers = new ThreadLocal<>();

  private volatile long reading;
  private volatile long nextLook;

  /** Whether the next call has to read the clock itself, and wake the watch. */
  private volatile boolean resting;

  private int idleLooks;

  /** The last reading before the latest pause of the process. Only the watch thread uses it. */
  private long readingBeforePause;

  private long pauseNanos;

  /**
   * Creates a deadline tracker for a host. Create one per process, because deadlines do not
   * propagate between instances.
   */
  public Deadlines(Host host) {
    this.host = host;
    alarm = host.signal();
    reading = host.nanoTime();
  }

  /** Returns the JVM-wide instance, or in a simulated test that of the calling process. */
  public static Deadlines ofJvm() {
    SimulationHook.ProcessHost simulated = SimulationHook.current();
    return simulated == null
        ? OfJvm.DEADLINES
        : simulated.singleton(Deadlines.class, () -> new Deadlines(simulated));
  }

  /** One instance per JVM, so that calls inherit deadlines from all others. */
  private static final class OfJvm {
    private static final Deadlines DEADLINES = new Deadlines(new JvmHost());
  }

  /**
   * Returns the time remaining until the calling thread's deadline, or an empty optional if it has
   * no deadline. The timeout of a task or a saga step counts as a deadline. The result is never
   * negative.
   */
  public Optional<Duration> remaining() {
    Caller caller = callers.get();
    long left = FAR_NANOS;
    if (caller != null) {
      long now = host.nanoTime();
      left = caller.due(now) - now;
    }
    left = UnitOfWork.current().limitCall(left);
    return left == FAR_NANOS ? Optional.empty() : Optional.of(Duration.ofNanos(Math.max(0, left)));
  }

  /**
   * Runs work with a deadline, typically one that a client sent with its request. The calling
   * thread is interrupted when the deadline expires. If the work ignores the interrupt, this method
   * returns late.
   *
   * @param time the time until the deadline; if the calling thread already has an earlier deadline,
   *     that deadline still applies
   * @throws DeadlineExceededException if the work fails after the deadline
   */
  public <T extends @Nullable Object, X extends Exception> T within(
      Duration time, Attempt<T, X> work) throws X {
    Caller caller = caller();
    caller.bareDeadlines++;
    try {
      long nanos = UnitOfWork.current().limitCall(Durations.nanos("time", time));
      return within(host.nanoTime(), nanos, work);
    } finally {
      caller.bareDeadlines--;
    }
  }

  /**
   * Runs work with a deadline that applies to its calls. Unlike {@link #within}, this method never
   * interrupts the work between calls, so it is safe for code that does not expect interrupts, such
   * as a request handler. A call that begins after the deadline is rejected with {@link
   * CallRefusedException}.
   *
   * <p>The deadline also ends waits for a lock, a rate limit, a duplicate request and a saga. It
   * does not apply to work that must finish, such as the compensations of a saga.
   *
   * @param time the time until the deadline; if the calling thread already has an earlier deadline,
   *     that deadline still applies
   */
  public <T extends @Nullable Object, X extends Exception> T limitCalls(
      Duration time, Attempt<T, X> work) throws X {
    long nanos = Durations.nanos("time", time);
    Deadline deadline = new Deadline(host, host.nanoTime() + nanos);
    Scope unit = UnitOfWork.current().awaitedUntil(deadline).enter();
    try (unit) {
      return work.run();
    }
  }

  /**
   * Returns whether the calling thread is executing a call made through {@link Calls}. An HTTP
   * client's retry hook can check this to skip its own retries. Running inside {@link #within}
   * alone does not count as a call.
   */
  public boolean isInCall() {
    Caller caller = callers.get();
    return caller != null && caller.isInCall();
  }

  <T extends @Nullable Object, X extends Exception> T within(
      long now, long timeNanos, Attempt<T, X> work) throws X {
    Caller caller = caller();
    AttemptFrame frame = caller.enter();
    boolean over = false;
    try {
      begin(frame, now, timeNanos);
      T result;
      try {
        result = work.run();
      } finally {
        over = end(caller, frame);
      }
      return result;
    } catch (Exception failure) {
      if (over && !(failure instanceof DeadlineExceededException)) {
        throw new DeadlineExceededException("deadline exceeded", failure);
      }
      throw failure;
    } finally {
      caller.leave();
    }
  }

  // ---- for calls

  boolean isSimulated() {
    return isOfASimulatedTest;
  }

  Host host() {
    return host;
  }

  /** The last reading of the clock, or a new one if the watch is idle. */
  long reading() {
    return resting ? wake() : reading;
  }

  /** Ensures that the watch sees an attempt that begins now without a {@link #reading}. */
  void wakeIfResting() {
    if (resting) {
      wake();
    }
  }

  /** Reads the clock first, because other threads use the reading as soon as the rest has ended. */
  private long wake() {
    long now = read();
    resting = false;
    expectBy(now + intervalNanos.get());
    return now;
  }

  /** The state of the calling thread. */
  Caller caller() {
    Caller caller = callers.get();
    return caller == null || !caller.isWatched ? arrive(caller) : caller;
  }

  /** Begins an attempt that may have less time than every known timeout. */
  void begin(AttemptFrame frame, long now, long timeNanos) {
    frame.begin(now, timeNanos);
    expectBy(now + timeNanos);
  }

  /** Ends the innermost attempt, as {@link AttemptFrame#end} does. */
  boolean end(Caller caller, AttemptFrame frame) {
    boolean late = frame.end(host);
    if (late) {
      expectBy(caller.dueAround(reading)); // the watch has not checked it since the interrupt
    }
    return late;
  }

  /** Ensures that the watch runs no later than this instant. */
  private void expectBy(long instant) {
    // Either the running check sees the change, or this thread sees the time of the next check.
    VarHandle.fullFence();
    if (instant - nextLook < 0) {
      alarm.raise();
    }
  }

  /** Ensures that calls with this timeout are checked often enough. */
  void expect(long timeoutNanos) {
    long interval = Math.max(LEAST_INTERVAL_NANOS, timeoutNanos / LOOKS);
    if (interval < intervalNanos.getAndAccumulate(interval, Math::min)) {
      alarm.raise();
    }
  }

  // ---- the watch thread

  private Caller arrive(@Nullable Caller known) {
    Caller caller = known == null ? register(new Caller(host.current())) : known;
    if (!watching.get()) {
      read(); // the last reading may be old, also for threads that do not start the watch
      host.startWatch("watch deadlines", this::watch); // if it fails, the next call tries again
    }
    caller.isWatched = true;
    return caller;
  }

  private Caller register(Caller caller) {
    SimulationHook.ProcessHost simulated = SimulationHook.current();
    if (simulated != null && !isOfASimulatedTest) {
      // The watchdog and the sampled time are real, so no simulated deadline would ever expire.
      throw simulated.uncontrolled(
          "a Deadlines object that was obtained outside the simulation measures real time;"
              + " call Deadlines.ofJvm() at each use");
    }
    callers.set(caller);
    arrivals.updateAndGet(before -> {
      caller.before = before;
      return caller;
    });
    return caller;
  }

  /** Reads the clock for all threads. A late reading does not replace a newer one. */
  private long read() {
    return READING.accumulateAndGet(
        this, host.nanoTime(), (last, now) -> now - last > 0 ? now : last);
  }

  /**
   * Checks all threads periodically, as long as any thread that has made a call is alive. Several
   * threads may have started a watch, but only one of them continues.
   */
  private void watch() {
    List<Caller> known = new ArrayList<>();
    do {
      if (!watching.compareAndSet(false, true)) {
        return;
      }
      nextLook = reading;
      do {
        look(known);
        await();
      } while (!known.isEmpty());
      watching.set(false);
    } while (arrivals.get() != null);
  }

  private void await() {
    try {
      alarm.awaitUntil(nextLook);
    } catch (InterruptedException nobodyDoes) {
      // The watch checks once more than necessary.
    }
  }

  private void look(List<Caller> known) {
    long interval = intervalNanos.get();
    long before = reading;
    long now = read();
    long late = now - nextLook;
    nextLook = now + FAR_NANOS;
    for (Caller caller = arrivals.getAndSet(null); caller != null; ) {
      Caller earlier = caller.before;
      caller.before = null; // allows garbage collection of the other one
      known.add(caller);
      caller = earlier;
    }
    if (late > interval) {
      // The process was paused. Calls that started after the pause, but before this check, have a
      // reading from before it, unless a call has read the clock again since then.
      readingBeforePause = before;
      pauseNanos = Math.min(late, now - before);
    }
    long left = FAR_NANOS;
    for (Caller caller : known) {
      // A thread can begin its attempt with the stale reading after the check that found the pause.
      caller.postpone(readingBeforePause, pauseNanos);
      left = Math.min(left, caller.look(now));
    }
    known.removeIf(this::hasEnded);
    nextLook = now + Math.min(left, rest(left == FAR_NANOS) ? MOST_INTERVAL_NANOS : interval);
  }

  /**
   * Whether the watch may sleep longer, because many checks in a row found no running attempt. It
   * sets {@code resting} some checks earlier, since a call that is just starting may not see the
   * flag and so not wake the watch.
   */
  private boolean rest(boolean idle) {
    boolean wasWoken = idleLooks > LOOKS && !resting;
    idleLooks = idle && !wasWoken ? idleLooks + 1 : 0;
    resting = idleLooks > LOOKS;
    return idleLooks > 2 * LOOKS;
  }

  private boolean hasEnded(Caller caller) {
    try {
      if (caller.isIdle() && caller.task.joinUntil(reading)) {
        caller.flush();
        return true;
      }
    } catch (InterruptedException nobodyDoes) {
      // The next check tries again.
    }
    return false;
  }
}
