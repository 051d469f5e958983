package dev.synod.junit.patterns;

import dev.synod.junit.run.Node;
import dev.synod.junit.run.RunThreads;
import dev.synod.junit.run.Runner;
import dev.synod.patterns.host.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The handle to a simulated thread. */
final class HostThread implements Host.Task {

  private record Handles(Map<Runner, HostThread> byThread) {}

  private final RunThreads threads;
  private final Runner runner;
  private final List<Runner> waiters = new ArrayList<>();
  private boolean joinable;
  private boolean ended;

  private HostThread(RunThreads threads, Runner runner) {
    this.threads = threads;
    this.runner = runner;
  }

  /** Starts a daemon thread, for which neither {@code run.join} nor the end of the run waits. */
  static HostThread start(RunThreads threads, Node node, String name, Runnable work) {
    // All processes have threads with the same names.
    String shown = node.equals(threads.testNode()) ? name : node.name() + " " + name;
    Runner runner =
        threads.start(
            shown,
            Runner.Role.BACKGROUND,
            node,
            () -> {
              work.run();
              of(threads, threads.me()).end();
              return true;
            });
    HostThread thread = of(threads, runner);
    thread.joinable = true;
    thread.ended = runner.isKilled();
    runner.onKilled(thread::end);
    return thread;
  }

  static HostThread of(RunThreads threads, Runner runner) {
    return threads
        .resources()
        .attached(Handles.class, Handles.class, () -> new Handles(new HashMap<>()))
        .byThread()
        .computeIfAbsent(runner, unknown -> new HostThread(threads, runner));
  }

  private void end() {
    ended = true;
    threads.wake(waiters);
  }

  @Override
  public void interrupt() {
    threads.atomically(runner::interrupt);
  }

  @Override
  public boolean joinUntil(long deadline) throws InterruptedException {
    if (!joinable) {
      throw threads
          .scope()
          .watch()
          .uncontrolled("a simulated host can join only the threads that it has started");
    }
    long until = threads.deadline(deadline - threads.now());
    return threads.await(waiters, () -> ended, until, () -> "waits for " + runner.name());
  }
}
