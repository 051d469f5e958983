package dev.synod.patterns.task;

/** Thrown by a handler when retries cannot help. The task becomes a dead letter immediately. */
public final class TaskRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception whose message is shown to the operator. */
  public TaskRejectedException(String message) {
    super(message);
  }

  /** Creates an exception whose message and cause are shown to the operator. */
  public TaskRejectedException(String message, Throwable cause) {
    super(message, cause);
  }
}
