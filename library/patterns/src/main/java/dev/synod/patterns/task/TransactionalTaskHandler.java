package dev.synod.patterns.task;

import java.sql.Connection;

/**
 * Runs tasks in a transaction that also completes them, so that the handler's changes to the same
 * database take effect exactly once. Other effects can be repeated.
 *
 * @param <T> the payload type
 */
@FunctionalInterface
public interface TransactionalTaskHandler<T> {
  /**
   * Runs one attempt. Any exception rolls the transaction back, and is then treated as {@link
   * TaskHandler#handle} describes.
   *
   * @param connection the transaction's connection; an attempt that commits, rolls back or closes
   *     it fails
   */
  void handle(T payload, Task task, Connection connection) throws Exception;
}
