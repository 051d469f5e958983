package dev.synod.core.effect;

/** A property of an {@link Action}. */
public enum Trait {
  /** Changes nothing. */
  QUERY,
  /** Has the same result if repeated. */
  REPEATABLE,
  /** Only adds an object, which is harmless while no row refers to the object. */
  ADDITIVE,
  /** Computes the new value from the stored one, so that a repetition counts twice. */
  RELATIVE,
  /** Writes, even if the text of the statement is not known. */
  WRITING,
  /** The names of the chained methods spell the statement. */
  FLUENT,
  /** Locks rows or detects conflicts, or runs on one replica only. */
  EXCLUSIVE,
  /** A lock that excludes only the threads of one process. */
  LOCAL,
  /** A lock, a task or a key that takes part in the transaction. */
  TRANSACTIONAL,
  /** Changes to a loaded entity are written at the commit, without a call. */
  MANAGED,
  /** Has a timeout. */
  TIMED,
  /** Returns before the other system has answered. */
  BUFFERED,
  /** The caller waits for the result. */
  AWAITED,
  /** Is repeated after a failure. */
  RETRIED,
  /** A request that is sent only by a further call. */
  UNSENT,
  /** An acknowledgment that also covers the earlier messages, as an offset does. */
  CUMULATIVE,
  /** A transaction that no method or callback delimits. */
  MANUAL,
  /** Is inferred from the names of a type and a method whose code is not known. */
  ASSUMED,
  /** Waits in a queue that has no limit. */
  UNBOUNDED,
  SMTP,
  DYNAMODB,
  MONGODB,
  REDIS,
  /** Returns another value each time. */
  RANDOM,
  /** Returns a value that varies but can repeat, such as the time or a small random number. */
  VARYING,
  /** Returns, passes or sends an idempotency key that is the same in every attempt. */
  KEYED,
  /** The arguments begin with the name of a queue and the type of its payload. */
  NAMING,
  /** Durable work that sends a record to a broker. */
  OUTBOX,
  /** A task that waits for the earlier tasks of its key. */
  ORDERED,
  /** A write whose SQL the application supplies, so that no library checks a version. */
  HANDWRITTEN,
  /** A write whose row count the application discards. */
  UNCHECKED,
  /** The lazy read of an association, or a call that only wraps a callback. */
  LAZY
}
