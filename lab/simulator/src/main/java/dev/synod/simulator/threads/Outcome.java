package dev.synod.simulator.threads;

import java.util.List;

/** How a run ended. */
public sealed interface Outcome {

  /** All foreground threads have ended. */
  record Ended() implements Outcome {}

  /**
   * The run was stopped.
   *
   * @param reason that was given
   */
  record Stopped(String reason) implements Outcome {}

  /**
   * All threads wait, and no event is pending.
   *
   * @param threads that have not ended, each with what it waits for
   */
  record Deadlocked(List<String> threads) implements Outcome {}

  /**
   * The maximum virtual time was reached.
   *
   * @param threads that have not ended, each with what it waits for
   */
  record OutOfTime(List<String> threads) implements Outcome {}

  /**
   * The maximum number of steps was reached: threads wake each other endlessly, or one polls the
   * time.
   *
   * @param threads that have not ended, each with what it waits for
   */
  record OutOfSteps(List<String> threads) implements Outcome {}

  /**
   * A thread blocks outside of the scheduler's ports, or computes without calling one.
   *
   * @param thread its name
   * @param stack where it is, the innermost call first
   */
  record Blocked(String thread, List<String> stack) implements Outcome {}

  /**
   * A thread ended with an uncaught exception.
   *
   * @param thread its name
   * @param failure the exception
   */
  record Threw(String thread, Throwable failure) implements Outcome {}
}
