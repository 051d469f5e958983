package dev.synod.time.uncertainty;

/**
 * Lets a thread wait, such as {@code TimeUnit.NANOSECONDS::sleep}. An interface, so that tests can
 * use virtual time.
 */
@FunctionalInterface
public interface Pause {

  /**
   * Lets about so much time pass; less or more is harmless.
   *
   * @param nanos 1 or more
   */
  void pause(long nanos) throws InterruptedException;
}
