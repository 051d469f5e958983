package dev.synod.review.application.rules;

import java.util.Locale;

/** The kinds of fault in an application. The most harmful is ordered first. */
public enum Fault {
  REQUEST_NEVER_SENT(Trigger.ALWAYS, "Every call, from Spring Framework 6.2."),
  WRITE_AFTER_COMMIT(Trigger.ALWAYS, "Every call."),
  UNLOCK_BEFORE_COMMIT(Trigger.RACE, "A second request takes the lock before the commit."),
  LOST_UPDATE(Trigger.RACE, "Two operations read the row before either writes it."),
  UNSAFE_RETRY(Trigger.FAILURE, "The response is lost after the call has taken effect."),
  NO_TRANSACTION_MANAGER(Trigger.FAILURE, "A failure between two writes."),
  DUAL_WRITE(Trigger.FAILURE, "A crash, a timeout or a rollback between the two effects."),
  CONSUMER_NOT_IDEMPOTENT(Trigger.REDELIVERY, "The broker delivers a message again."),
  MESSAGE_DROPPED(Trigger.FAILURE, "The database or another system fails briefly."),
  WORK_IN_MEMORY(Trigger.FAILURE, "A restart or a failure before the work has finished."),
  SEND_AFTER_COMMIT(Trigger.FAILURE, "A crash or a failed send after the commit."),
  UNCONFIRMED_SEND(Trigger.FAILURE, "The broker rejects the record, or the process stops."),
  ROLLBACK_ONLY(Trigger.RACE, "The conflict that the handler was written for."),
  NO_TRANSACTION(Trigger.FAILURE, "A failure between two writes."),
  CHECK_THEN_INSERT(Trigger.RACE, "Two operations pass the check before either inserts."),
  JOB_ON_EVERY_REPLICA(Trigger.RACE, "Two replicas start the job at about the same time."),
  STATE_IN_MEMORY(Trigger.RACE, "A restart, or a second replica."),
  NESTED_TRANSACTION(Trigger.LOAD, "As many concurrent requests as the pool has connections."),
  CALL_IN_TRANSACTION(Trigger.LOAD, "The other system responds slowly."),
  NO_READ_TIMEOUT(Trigger.LOAD, "The other system accepts a connection, and does not respond."),
  UNHANDLED_DUPLICATE(Trigger.RACE, "Two operations find no row, and both insert one.");

  /** The kind of event that turns a fault into harm. */
  public enum Trigger {
    ALWAYS,
    RACE,
    FAILURE,
    REDELIVERY,
    LOAD
  }

  private final Trigger trigger;
  private final String event;

  Fault(Trigger trigger, String event) {
    this.trigger = trigger;
    this.event = event;
  }

  public Trigger trigger() {
    return trigger;
  }

  /** Returns a sentence that describes the trigger. */
  public String event() {
    return event;
  }

  /** Returns the stable name of the rule, such as {@code lost-update}. */
  public String rule() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
