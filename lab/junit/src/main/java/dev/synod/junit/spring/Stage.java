package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import dev.synod.junit.PassReport;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;

/** An application that has been put into a {@link State}, from which each run starts. */
@Internal
public final class Stage {

  /** The body of a simulated test. It runs once per seed. */
  @FunctionalInterface
  public interface Body {

    /** Runs in the main thread of a run. */
    void run(SimulatedRun run, Instances instances) throws Exception;
  }

  Stage() {}

  /**
   * Runs a simulation as a {@link Simulated} method does, and prints nothing.
   *
   * @param name stands for the name of the method in reports
   * @param instances 1 or 2
   * @throws AssertionError if a run fails
   * @throws Obstacle.Met if there cannot be that many instances
   * @throws IllegalStateException if the code cannot be simulated
   */
  public PassReport simulate(String name, int instances, Simulation simulation, Body body) {
    throw new UnsupportedOperationException();
  }
}
