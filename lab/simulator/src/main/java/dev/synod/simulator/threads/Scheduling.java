package dev.synod.simulator.threads;

import org.jspecify.annotations.Nullable;

/**
 * How a scheduler selects and runs threads.
 *
 * @param selector selects each thread; if it is null, the seed does
 * @param platformThreads whether platform threads execute the simulated ones. They switch more
 *     slowly than virtual threads, but any number of them can wait while they hold a JVM monitor.
 */
public record Scheduling(@Nullable Selector selector, boolean platformThreads) {

  /** The seed selects among virtual threads. */
  public static final Scheduling RANDOM = new Scheduling(null, false);
}
