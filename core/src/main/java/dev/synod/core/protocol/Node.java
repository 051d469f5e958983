package dev.synod.core.protocol;

import java.util.function.Consumer;

/**
 * One member of a cluster, as a pure state machine: its state and the effects of a step depend on
 * nothing but the events and clock readings it was given. Not thread-safe; a driver steps it from
 * one thread at a time, and drops it at a crash.
 */
public interface Node {

  /**
   * Takes one step.
   *
   * @param nowNanos the node's monotonic clock, read after the event, on which leases rely. It may
   *     drift and jump forward, but never goes back while the node is up
   * @param event the event
   * @param effects receives the effects, in order
   */
  void on(long nowNanos, Event event, Consumer<? super Effect> effects);

  /** A short description of the state, such as {@code leader term 3 commit 17}. */
  String summary();
}
