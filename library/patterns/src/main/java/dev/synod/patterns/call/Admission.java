package dev.synod.patterns.call;

/**
 * Admission control for call attempts, such as a concurrency limit, a queue or a rate limit. {@link
 * Calls} requests admission before each attempt and reports the result afterward. Hedged attempts
 * never wait for admission. Implementations must be thread-safe.
 *
 * <p>An attempt stays admitted for as long as it runs. If it runs in its own thread and ignores its
 * interrupt, that thread reports the result after the call has returned. An asynchronous attempt
 * ends when its {@code CompletionStage} completes or is canceled.
 */
public interface Admission {

  /** What the result of an attempt indicates about the load on the service. */
  enum Ending {
    /** The service responded, possibly with an error. The attempt's latency is a valid sample. */
    ANSWERED,
    /** The service timed out or reported that it is overloaded. */
    OVERLOADED,
    /** The result does not indicate load, for example because the attempt was canceled. */
    IGNORED
  }

  /**
   * Admits one attempt, waiting if necessary.
   *
   * @param deadline the latest time to wait until, on the clock of the {@link
   *     dev.synod.patterns.host.Host}; if it has passed, this method does not wait
   * @return an opaque ticket to pass to {@link #leave}, such as the start time
   * @throws CallRefusedException if the attempt is rejected
   * @throws InterruptedException if the thread is interrupted before or during the wait
   */
  long enter(long deadline) throws InterruptedException;

  /**
   * Reports that an admitted attempt has completed. Called once per attempt, from any thread.
   *
   * @param ticket the value returned by {@link #enter}
   */
  void leave(long ticket, Ending ending);

  /**
   * Reports that the caller no longer waits for an attempt that is still running. Called in the
   * thread that called {@link #enter}, and followed by {@link #leave} when the attempt ends.
   *
   * @param ticket the value returned by {@link #enter}
   */
  default void abandon(long ticket, Ending ending) {}
}
