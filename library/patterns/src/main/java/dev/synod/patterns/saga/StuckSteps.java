package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.StackSample;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.patterns.task.TaskProblem.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The steps of one kind of saga that are slow, or have ignored the interrupt at their timeout. */
final class StuckSteps {
  private static final long GRACE_NANOS = Duration.ofMillis(1_500).toNanos();
  private static final long SLOW_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long REMINDER_NANOS = Duration.ofMinutes(10).toNanos();

  /** The second attempt shows whether the first one hung by chance. */
  private static final int MAX_PER_STEP = 2;

  private final Host host;
  private final String saga;
  private final List<Stuck> stuck = new CopyOnWriteArrayList<>();
  private final AtomicLong calls = new AtomicLong();
  private final Map<Long, Running> running = new ConcurrentHashMap<>();
  private volatile @Nullable Long remindedAt;

  private record Running(Call call, Host.Task thread, long began) {}

  private record Stuck(Call call, StackSample stack, String reason, long since) {}

  /** One call of an action or a compensation. */
  final class Call {
    private final long number = calls.incrementAndGet();
    private final String id;
    private final String what;
    private volatile boolean ended;
    private volatile @Nullable String slow;
    private volatile Runnable cancelCheck = () -> {};

    private Call(String id, String what) {
      this.id = id;
      this.what = what;
    }

    /**
     * Begins the call in its thread, unless it would probably leave one more thread of its saga
     * behind.
     */
    void begin() throws TimeoutException {
      List<Stuck> earlier =
          stuck.stream()
              .filter(old -> old.call.id.equals(id) && old.call.what.equals(what))
              .toList();
      if (earlier.size() >= MAX_PER_STEP) {
        String reason = "not started, because earlier attempts are still stuck in this process";
        throw earlier.getLast().stack().asTimeout(reason);
      }
      running.put(number, new Running(this, host.current(), host.nanoTime()));
    }

    /** Reports the call unless it ends soon. Its thread has just been interrupted. */
    void timedOut(Host.Task thread) {
      try {
        cancelCheck =
            host.startAt("check " + what, host.nanoTime() + GRACE_NANOS, () -> check(thread));
      } catch (OutOfMemoryError noThread) {
        host.report("cannot start a thread to check " + what, noThread);
      }
      if (ended) {
        cancelCheck.run();
      }
    }

    private void check(Host.Task thread) {
      StackSample stack = new StackSample(thread.stackTrace());
      String reason = what + " timed out and ignored the interrupt";
      Stuck found = new Stuck(this, stack, stack.locate(reason), host.nanoTime());
      running.remove(number);
      stuck.add(found);
      if (ended) {
        stuck.remove(found);
      } else {
        host.report("A thread of saga '" + saga + "/" + id + "' is stuck", stack.asTimeout(reason));
      }
    }

    void end() {
      ended = true;
      running.remove(number);
      if (!stuck.isEmpty()) {
        stuck.removeIf(each -> each.call().equals(this));
      }
      cancelCheck.run();
    }
  }

  StuckSteps(Host host, String saga) {
    this.host = host;
    this.saga = saga;
  }

  Call call(String id, String step, boolean forward) {
    return new Call(id, (forward ? "step '" : "the compensation of step '") + step + "'");
  }

  /**
   * Starts a thread for steps, which may compute. While a step hangs on a {@code java.net.Socket},
   * it is a virtual thread, because only there does an interrupt end that wait.
   */
  Host.Task startThread(String name, Runnable steps) {
    boolean onSocket = stuck.stream().anyMatch(each -> each.stack().isOnSocket());
    return onSocket ? host.start(name, steps) : host.startWorker(name, steps);
  }

  int count() {
    return stuck.size();
  }

  /** Notices the calls that have run for a minute, because the default timeout is a whole day. */
  void reportSlow() {
    for (Running step : new TreeMap<>(running).values()) {
      long now = host.nanoTime();
      Call call = step.call();
      if (call.slow == null && now - step.began() >= SLOW_NANOS) {
        StackSample stack = new StackSample(step.thread().stackTrace());
        String reason = call.what + " is still running after a minute";
        call.slow = stack.locate(reason);
        Long last = remindedAt;
        if (last == null || now - last >= REMINDER_NANOS) {
          remindedAt = now;
          host.report("Saga '" + saga + "/" + call.id + "' is slow", stack.asTimeout(reason));
        }
      }
    }
  }

  List<TaskProblem> problems() {
    List<TaskProblem> found = new ArrayList<>();
    stuck.forEach(step -> found.add(problem(Kind.STUCK, step.call(), step.since(), step.reason())));
    for (Running step : new TreeMap<>(running).values()) {
      String slow = step.call().slow;
      if (slow != null) {
        found.add(problem(Kind.SLOW, step.call(), step.began() + SLOW_NANOS, slow));
      }
    }
    return found;
  }

  private TaskProblem problem(Kind kind, Call call, long since, String reason) {
    return new TaskProblem(kind, saga, call.id, Duration.ofNanos(host.nanoTime() - since), reason);
  }
}
