package dev.synod.patterns.queue;

/** The state of a task. */
public enum TaskState {
  /** Not leased: due, delayed, waiting for a retry, or behind an earlier task of its key. */
  WAITING,
  /** Leased by a worker. If the worker has crashed, the task is claimed again after the lease. */
  RUNNING,
  /** Dead-lettered. The task is kept until an operator retries or cancels it. */
  DEAD,
  /** Completed by its handler. */
  COMPLETED,
  /** Canceled by the application or an operator. */
  CANCELED
}
