package dev.synod.core.effect;

/** What a library call, or a method with a library's annotation, does. */
public enum Action {
  /** Nothing outside the process. */
  NONE,
  /** Handles or declares an HTTP request. */
  ROUTE,
  /** Consumes messages from a broker. */
  LISTENER,
  /** Runs on a schedule. */
  JOB,
  /** Declares a class that Spring instantiates. */
  BEAN,
  /** Declares a class whose instances are stored. */
  ENTITY,
  /** Executes SQL, whose text decides on the action. */
  STATEMENT,
  READ,
  /** Inserts a new entity, or updates one that was loaded. */
  SAVE,
  INSERT,
  UPDATE,
  DELETE,
  /** Stores work that a library completes even after a crash. */
  DURABLE,
  /** Registers a callback that runs at least once for each task, and concurrently. */
  HANDLER,
  /** Registers the action and the compensation of a saga's step, which run as a handler does. */
  STEP,
  /** Passes the receiver to a callback. */
  CONFIGURE,
  /** Runs a callback in a transaction. */
  TRANSACTION,
  BEGIN,
  COMMIT,
  /** Returns whether a transaction is active. */
  IN_TRANSACTION,
  /** Runs a callback after the commit. */
  AFTER_COMMIT,
  /** Passes an event to the listeners in the same process. */
  PUBLISH,
  /** Calls the method that an aspect surrounds. */
  PROCEED,
  LOCK,
  UNLOCK,
  /** Runs a callback under a lock. */
  LOCKED,
  /** Runs a callback once for each idempotency key. */
  ONCE,
  /** Sends a message to a broker. */
  SEND,
  /** Notifies a person. */
  MAIL,
  ACKNOWLEDGE,
  /** Returns a message to its broker. */
  REJECT,
  /** Creates an HTTP client that has no read timeout by default. */
  CLIENT,
  /** Returns the interceptor that applies the settings under {@code synod.calls} to a client. */
  INTERCEPT,
  /** Selects the HTTP method after which the call is named. */
  VERB,
  /** Waits for the response of another system. */
  CALL,
  /** Runs a callback on another thread. */
  ASYNC,
  /** Repeats a callback that fails. */
  RETRY,
  /** Copies the properties of the first argument to the second. */
  COPY,
  /** Throws unless a condition holds. */
  ASSERT,
  /** Computes a number from the receiver and the arguments. */
  COMPUTE,
  /** Gives traits to the call that returned the receiver. */
  MARK,
  /** Adds to a map that outlives the request. */
  REMEMBER,
  /** Reads such a map. */
  RECALL,
  /** A call of a collaborator whose effects are not known. */
  UNKNOWN
}
