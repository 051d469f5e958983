package dev.synod.patterns.call;

/**
 * Admits or refuses attempts, for example by a concurrency limit, a queue or a rate. {@link Calls}
 * asks it before each attempt and reports how the attempt ended. It asks for a hedge without
 * waiting. Thread-safe.
 */
public interface Admission {

  /** How an attempt ended, as far as it concerns the load of the service. */
  enum Ending {
    /** The service answered, possibly with an error; the duration counts. */
    ANSWERED,
    /** The service was too slow, or reported an overload. */
    OVERLOADED,
    /** The outcome shows nothing about the load, for example because the attempt was cancelled. */
    IGNORED
  }

  /**
   * Admits one attempt, at once or after a wait.
   *
   * @param deadline by the clock of the {@link dev.synod.patterns.host.Host}; if it has passed, the
   *     call does not wait
   * @return a ticket for {@link #leave}: any number, such as the current time
   * @throws CallRefusedException if the attempt is not admitted
   * @throws InterruptedException if the thread is, or becomes, interrupted
   */
  long enter(long deadline) throws InterruptedException;

  /**
   * Reports the end of an admitted attempt. Called once for each, in any thread.
   *
   * @param ticket what {@link #enter} returned
   */
  void leave(long ticket, Ending ending);
}
