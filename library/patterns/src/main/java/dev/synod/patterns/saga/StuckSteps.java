package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.StackSample;
import dev.synod.patterns.task.TaskProblem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/** The steps of one kind of saga that have ignored the interrupt at their timeout. */
final class StuckSteps {
  private static final long GRACE_NANOS = Duration.ofMillis(1_500).toNanos();

  /** The second attempt shows whether the first one hung by chance. */
  private static final int MAX_PER_STEP = 2;

  private final Host host;
  private final String saga;
  private final List<Stuck> stuck = new CopyOnWriteArrayList<>();

  private record Stuck(Call call, StackSample stack, String reason, long since) {}

  /** One call of an action or a compensation. */
  final class Call {
    private final String id;
    private final String what;
    private volatile boolean ended;
    private volatile Runnable cancelCheck = () -> {};

    private Call(String id, String what) {
      this.id = id;
      this.what = what;
    }

    /** Fails an attempt that would probably leave one more thread of its saga behind. */
    void begin() throws TimeoutException {
      List<Stuck> earlier =
          stuck.stream()
              .filter(old -> old.call.id.equals(id) && old.call.what.equals(what))
              .toList();
      if (earlier.size() >= MAX_PER_STEP) {
        String reason = "not started, because earlier attempts are still stuck in this process";
        throw earlier.getLast().stack().asTimeout(reason);
      }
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
      stuck.add(found);
      if (ended) {
        stuck.remove(found);
      } else {
        host.report("A thread of saga '" + saga + "/" + id + "' is stuck", stack.asTimeout(reason));
      }
    }

    void end() {
      ended = true;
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

  List<TaskProblem> problems() {
    return stuck.stream().map(this::problem).toList();
  }

  private TaskProblem problem(Stuck step) {
    Duration duration = Duration.ofNanos(host.nanoTime() - step.since());
    return new TaskProblem(TaskProblem.Kind.STUCK, saga, step.call().id, duration, step.reason());
  }
}
