package dev.synod.patterns.task;

/**
 * Runs tasks at least once.
 *
 * @param <T> the payload type
 */
@FunctionalInterface
public interface TaskHandler<T> {
  /**
   * Runs one attempt. The thread is interrupted if the attempt times out or loses its lease.
   *
   * @throws TaskRejectedException to dead-letter the task without further attempts
   * @throws TaskPostponedException to run the task later without counting this attempt
   * @throws Exception to retry the task with backoff
   */
  void handle(T payload, Task task) throws Exception;
}
