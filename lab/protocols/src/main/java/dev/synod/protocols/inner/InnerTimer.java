package dev.synod.protocols.inner;

import dev.synod.core.protocol.Timer;

/**
 * A timer of an inner node among those of the outer node.
 *
 * @param group of the inner node
 * @param timer as the inner node knows it
 * @param ordinal its position among all timers of the outer node
 */
public record InnerTimer(int group, Timer timer, int ordinal) implements Timer {

  @Override
  public String name() {
    return timer.name() + " of " + group;
  }
}
