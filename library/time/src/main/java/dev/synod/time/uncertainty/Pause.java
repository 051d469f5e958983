package dev.synod.time.uncertainty;

/**
 * Lets a thread wait, such as {@code TimeUnit.NANOSECONDS::sleep}. An interface, so that tests can
 * use virtual time.
 */
@FunctionalInterface
public interface Pause {

  /**
   * Waits for about this time; a shorter or longer wait is harmless.
   *
   * @param nanos 1 or more
   */
  void pause(long nanos) throws InterruptedException;
}
