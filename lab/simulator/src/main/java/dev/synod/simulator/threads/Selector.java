package dev.synod.simulator.threads;

import java.util.List;

/** Decides which thread runs next, for a caller that records or enumerates schedules. */
@FunctionalInterface
public interface Selector {

  /** Returns one of the ready threads. The list is not empty, and valid only during the call. */
  SimulatedThread select(List<SimulatedThread> ready);
}
