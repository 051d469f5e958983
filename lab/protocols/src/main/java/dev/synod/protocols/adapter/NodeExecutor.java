package dev.synod.protocols.adapter;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The task queue and timers of a node. Its environment decides when the tasks run. */
final class NodeExecutor extends AbstractExecutorService implements ScheduledExecutorService {

  static final long NEVER = Long.MAX_VALUE;

  private record Waiting(long dueNanos, long number, Runnable task) {}

  private final ScaledTime time;
  private final Runnable requireStep;
  private final Queue<Runnable> ready = new ArrayDeque<>();
  private final Queue<Waiting> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Waiting::dueNanos).thenComparingLong(Waiting::number));
  private long scheduled;
  private boolean shutDown;

  NodeExecutor(ScaledTime time, Runnable requireStep) {
    this.time = time;
    this.requireStep = requireStep;
  }

  /** Adds a task even after a shutdown, since the network and clients are unaware of it. */
  void enqueue(Runnable task) {
    ready.add(task);
  }

  void releaseDueTasks() {
    while (nextDueNanos() <= time.nodeNanos()) {
      ready.add(waiting.remove().task());
    }
  }

  long nextDueNanos() {
    return waiting.isEmpty() ? NEVER : waiting.element().dueNanos();
  }

  /** Runs a task, and returns false if none is ready. */
  boolean runNext() {
    Runnable task = ready.poll();
    if (task != null) {
      task.run();
    }
    return task != null;
  }

  @Override
  public void execute(Runnable task) {
    admit();
    ready.add(task);
  }

  private void admit() {
    requireStep.run();
    if (shutDown) {
      throw new RejectedExecutionException("the executor has been shut down");
    }
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> work) {
    return new Task<>(work, null);
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Runnable work, T result) {
    return newTaskFor(Executors.callable(work, result));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
    return schedule(Executors.callable(work), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> work, long delay, TimeUnit unit) {
    return start(new Task<>(work, null), unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable work, long first, long period, TimeUnit unit) {
    long nanos = period(period, unit);
    return start(new Task<>(Executors.callable(work), due -> due + nanos), unit.toNanos(first));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable work, long first, long delay, TimeUnit unit) {
    long nanos = period(delay, unit);
    return start(
        new Task<>(Executors.callable(work), due -> time.nodeNanos() + nanos), unit.toNanos(first));
  }

  private long period(long period, TimeUnit unit) {
    if (period <= 0) {
      throw new IllegalArgumentException("period: found " + period + ", expected more than 0");
    }
    return time.toNode(unit.toNanos(period));
  }

  private <V> Task<V> start(Task<V> task, long libraryNanos) {
    admit();
    task.runAt(time.nodeNanos() + time.toNode(libraryNanos));
    return task;
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks) {
    throw wouldBlock("invokeAny");
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit) {
    throw wouldBlock("invokeAny");
  }

  @Override
  public void shutdown() {
    shutDown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    List<Runnable> abandoned = new ArrayList<>(ready);
    ready.clear();
    while (!waiting.isEmpty()) {
      abandoned.add(waiting.remove().task());
    }
    return abandoned;
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && ready.isEmpty() && waiting.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    if (!isTerminated()) {
      throw wouldBlock("awaitTermination");
    }
    return true;
  }

  private static IllegalStateException wouldBlock(String call) {
    return new IllegalStateException(call + " would block the node's only thread");
  }

  private final class Task<V> extends FutureTask<V> implements RunnableScheduledFuture<V> {

    /** Maps one due time to the next; null if the task runs once. */
    private final @Nullable LongUnaryOperator repetition;

    private long dueNanos;

    Task(Callable<V> work, @Nullable LongUnaryOperator repetition) {
      super(work);
      this.repetition = repetition;
    }

    void runAt(long nanos) {
      dueNanos = nanos;
      if (nanos <= time.nodeNanos()) {
        ready.add(this);
      } else {
        waiting.add(new Waiting(nanos, scheduled++, this));
      }
    }

    @Override
    public void run() {
      if (repetition == null) {
        super.run();
      } else if (shutDown) {
        cancel(false);
      } else if (runAndReset()) {
        runAt(repetition.applyAsLong(dueNanos));
      }
    }

    /** The thread belongs to the simulator, and must not be interrupted. */
    @Override
    public boolean cancel(boolean interrupt) {
      return super.cancel(false);
    }

    @Override
    protected void setException(Throwable failure) {
      System.getLogger(NodeExecutor.class.getName())
          .log(System.Logger.Level.ERROR, "a task failed", failure);
      super.setException(failure);
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
      if (!isDone()) {
        throw wouldBlock("Future.get");
      }
      return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
      return get();
    }

    @Override
    public boolean isPeriodic() {
      return repetition != null;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(time.toLibrary(dueNanos - time.nodeNanos()), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
