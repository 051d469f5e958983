package dev.synod.bench.simulation;

/** Two concurrent requests, in a faulty and a correct variant. */
interface Subject {

  int SEEDS = 1000;

  /** Runs a simulated test with default settings. A failing test throws an AssertionError. */
  void simulate(boolean faulty, Runs runs);

  /** Runs the faulty variant once on plain threads, and returns whether it failed. */
  boolean failsOn(PlainThreads threads) throws Exception;
}
