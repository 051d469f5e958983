package dev.synod.junit.fault;

/**
 * A kind of fault that a simulation injects by default. The test's main thread, which sets up a run
 * and checks its invariant, is never affected by crashes, failures or long pauses.
 */
public enum Fault {

  /**
   * A thread or its whole process stops for up to 11 minutes before a statement or a remote call,
   * as in a garbage collection pause. With the agent, any thread can also be late by up to 65 ms.
   *
   * <p>Without the agent, {@code Simulation.run} injects no pauses by default until the test uses a
   * request, a process, a database, a store, a host or {@code settle}.
   */
  PAUSE("pause"),

  /** A process loses its memory and connections, and restarts after a while. */
  CRASH("crash"),

  /** The connection is lost before a SQL statement executes, and its transaction rolls back. */
  STATEMENT_FAILURE("failed statement"),

  /** A commit fails, and its transaction rolls back. */
  COMMIT_FAILURE("failed commit"),

  /** A commit succeeds, but the connection is lost before the response arrives. */
  COMMIT_RESPONSE_LOSS("lost commit response"),

  /** A call or the sending of a message fails before it takes effect. */
  CALL_FAILURE("failed call"),

  /** A call or the sending of a message takes effect, but its response is lost. */
  CALL_RESPONSE_LOSS("lost response"),

  /** A message is delivered again. */
  DUPLICATE_DELIVERY("duplicate message"),

  /**
   * After a {@link #CALL_FAILURE}, the same call keeps failing, so that retries run out. It ends
   * after nine more calls or one minute, and does not count toward the limit on faults. It affects
   * the HTTP calls, messages and remote beans of Spring tests.
   */
  OUTAGE("outage");

  private final String description;

  Fault(String description) {
    this.description = description;
  }

  /** Returns the name that reports use, such as "failed commit". */
  public String description() {
    return description;
  }
}
