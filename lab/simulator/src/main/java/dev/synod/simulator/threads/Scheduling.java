package dev.synod.simulator.threads;

import org.jspecify.annotations.Nullable;

/**
 * How a scheduler selects and runs threads.
 *
 * @param selector selects each thread; if it is null, the seed does
 * @param carriers the JVM threads that execute the simulated ones
 */
public record Scheduling(@Nullable Selector selector, Carriers carriers) {

  /** The seed selects among virtual threads. */
  public static final Scheduling RANDOM = new Scheduling(null, Carriers.VIRTUAL);
}
