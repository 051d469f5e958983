package dev.synod.core.fault;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The catalog of faults in a service. The kinds that a review can suspect come first, beginning
 * with the most harmful. Only a run shows the others.
 */
// The lists are unmodifiable.
@SuppressWarnings("ImmutableEnumChecker")
public enum FaultKind {
  REQUEST_NEVER_SENT(
      "request is never sent",
      "A RestClient chain ends in retrieve().",
      Trigger.ALWAYS,
      "Every call, from Spring Framework 6.2.",
      List.of(Repair.TERMINAL_OPERATION)),
  WRITE_AFTER_COMMIT(
      "write after the commit",
      "An after-commit listener writes through JPA, or adds a task, in the finished "
          + "transaction.",
      Trigger.ALWAYS,
      "Every call.",
      List.of(Repair.BEFORE_COMMIT)),
  UNLOCK_BEFORE_COMMIT(
      "lock released before the commit",
      "A lock is released within the transaction that it protects.",
      Trigger.RACE,
      "A second request takes the lock before the commit.",
      List.of(Repair.REPLACE_LOCK, Repair.DISTRIBUTED_LOCK)),
  LOST_UPDATE(
      "lost update",
      "An update depends on the value that was read, or writes back a column that another "
          + "operation changes.",
      Trigger.RACE,
      "Two operations read the row before either writes it.",
      Repairs.ROW_UPDATE),
  UNSAFE_RETRY(
      "retry that is not idempotent",
      "An operation that may have taken effect is repeated without an idempotency key.",
      Trigger.FAILURE,
      "The response is lost after the call has taken effect.",
      Repairs.REPETITION),
  NO_TRANSACTION_MANAGER(
      "no transaction manager",
      "Without a MongoTransactionManager, @Transactional has no effect on MongoDB.",
      Trigger.FAILURE,
      "A failure between two writes.",
      List.of(Repair.MONGO_TRANSACTIONS)),
  DUAL_WRITE(
      "dual write",
      "An operation writes to the database and to a broker or another system.",
      Trigger.FAILURE,
      "A crash, a timeout or a rollback between the two effects.",
      Repairs.DELIVERY),
  CONSUMER_NOT_IDEMPOTENT(
      "consumer repeats an effect",
      "A redelivery repeats an insert, an increment, a POST or a mail.",
      Trigger.REDELIVERY,
      "A message, a task or a saga step runs again.",
      Repairs.REPETITION),
  MESSAGE_DROPPED(
      "dropped message",
      "A listener or relay ignores every exception.",
      Trigger.FAILURE,
      "The database or another system fails briefly.",
      Repairs.COMPLETION),
  WORK_IN_MEMORY(
      "work in memory",
      "Work is acknowledged while it is only in an executor, or before it is done.",
      Trigger.FAILURE,
      "A restart or a failure before the work has finished.",
      Repairs.before(
          Repairs.DELIVERY,
          Repair.WORK_IN_LISTENER,
          Repair.WORK_IN_HANDLER,
          Repair.WORK_BEFORE_RESPONSE)),
  SEND_AFTER_COMMIT(
      "send after the commit",
      "An after-commit listener sends, and nothing repeats a send that fails.",
      Trigger.FAILURE,
      "A crash or a failed send after the commit.",
      Repairs.DELIVERY),
  UNCONFIRMED_SEND(
      "unconfirmed send",
      "The result of a Kafka send is ignored.",
      Trigger.FAILURE,
      "The broker rejects the record, or the process stops.",
      List.of(Repair.AWAIT_SEND)),
  ROLLBACK_ONLY(
      "transaction is marked for rollback",
      "A conflict is caught within a JPA transaction.",
      Trigger.RACE,
      "The conflict that the handler was written for.",
      Repairs.CONFLICT),
  NO_TRANSACTION(
      "writes without a transaction",
      "Related writes commit separately, or a call within the bean bypasses @Transactional.",
      Trigger.FAILURE,
      "A failure between two writes.",
      List.of(Repair.ONE_TRANSACTION)),
  CHECK_THEN_INSERT(
      "check-then-act",
      "Only a query prevents a duplicate or enforces a limit.",
      Trigger.RACE,
      "Two operations pass the check before either inserts.",
      Repairs.CHECK),
  JOB_ON_EVERY_REPLICA(
      "job runs on every instance",
      "A scheduled job has effects that add up.",
      Trigger.RACE,
      "Two replicas start the job at about the same time.",
      List.of(Repair.RECURRING_TASK, Repair.CLAIM_ROWS)),
  STATE_IN_MEMORY(
      "state in memory",
      "Requests pass data through a map in a field.",
      Trigger.RACE,
      "A restart, or a second replica.",
      List.of(Repair.STATE_IN_DATABASE)),
  NESTED_TRANSACTION(
      "nested transaction",
      "REQUIRES_NEW needs a second connection while the first is held.",
      Trigger.LOAD,
      "As many concurrent requests as the pool has connections.",
      List.of(Repair.JOIN_TRANSACTION)),
  CALL_IN_TRANSACTION(
      "remote call in a transaction",
      "A request holds a database connection during a remote call.",
      Trigger.LOAD,
      "The other system responds slowly.",
      Repairs.before(Repairs.DELIVERY, Repair.CALL_OUTSIDE_TRANSACTION)),
  NO_READ_TIMEOUT(
      "no read timeout",
      "An HTTP or SMTP client has no read timeout.",
      Trigger.LOAD,
      "The other system accepts a connection, and does not respond.",
      List.of(
          Repair.TIMEOUT_PROPERTY,
          Repair.FACTORY_TIMEOUT,
          Repair.RESPONSE_TIMEOUT,
          Repair.REQUEST_TIMEOUT,
          Repair.MAIL_TIMEOUT)),
  UNHANDLED_DUPLICATE(
      "race to insert a row",
      "The loser of a concurrent get-or-create fails on the unique key.",
      Trigger.RACE,
      "Two operations find no row, and both insert one.",
      Repairs.CONFLICT),
  STALE_KEY(
      "read-then-write in Redis",
      "A write to a key depends on an earlier read of the key.",
      Trigger.RACE,
      List.of(Repair.ATOMIC_COMMAND)),
  CHECK_IN_STATEMENT(
      "check-then-act within a statement",
      "A statement is atomic, but its subqueries do not see uncommitted rows.",
      Trigger.RACE,
      Repairs.CHECK),
  CHECK_IN_ROUTINE(
      "race within a function or procedure",
      "Each statement of a routine can miss a row that another transaction is adding.",
      Trigger.RACE,
      Repairs.CHECK),
  EMPTY_WRITE(
      "write of 0 rows after a stale read",
      "A request uses what it has read, although its write has found the row changed.",
      Trigger.RACE,
      List.of(Repair.CHECK_ROW_COUNT, Repair.LOCK_ENTITY, Repair.LOCK_ROW)),
  REFUSED_UPDATE(
      "write conflict",
      "The database refuses a stale write, and the error reaches the caller.",
      Trigger.RACE,
      Repairs.CONFLICT),
  WRITE_SKEW(
      "write skew",
      "A rule spans several rows, and each request writes a different one or deletes one.",
      Trigger.RACE,
      List.of(Repair.LOCK_PARENT, Repair.DISTRIBUTED_LOCK)),
  READ_SKEW(
      "read skew",
      "One result combines reads from before and after a commit.",
      Trigger.RACE,
      List.of(Repair.ONE_SNAPSHOT)),
  DEADLOCK(
      "database deadlock",
      "Two transactions each wait for a row that the other has locked.",
      Trigger.RACE,
      List.of(Repair.LOCK_IN_ORDER)),
  DUPLICATE_WORK(
      "duplicate work",
      "Two operations read one row, and both act on it.",
      Trigger.RACE,
      List.of(Repair.LOCK_ENTITY, Repair.LOCK_ROW, Repair.CLAIM_ROWS)),
  SKIPPED_ROW(
      "polling skips a row",
      "A job remembers its position, but IDs and timestamps are not assigned in commit " + "order.",
      Trigger.RACE,
      List.of(Repair.CLAIM_ROWS)),
  EXPIRED_LEASE(
      "work continues after a lease or timeout has expired",
      "A paused holder writes after another has acquired the lock.",
      Trigger.RACE,
      List.of(Repair.REPLACE_LOCK, Repair.DISTRIBUTED_LOCK)),
  STALE_CACHE(
      "stale cache entry",
      "A reader stores an old value after the eviction.",
      Trigger.RACE,
      List.of(Repair.VERSIONED_CACHE_KEY)),
  UNCOMMITTED_CACHE(
      "cache entry without a commit",
      "A cache keeps a value whose transaction has rolled back.",
      Trigger.FAILURE,
      List.of(Repair.VERSIONED_CACHE_KEY)),
  SHARED_FIELD(
      "race on a shared field",
      "A thread changes a field between two accesses of another.",
      Trigger.RACE,
      Repairs.MEMORY),
  SHARED_CONTAINER(
      "race on a shared collection or atomic variable",
      "Thread-safe calls do not make a thread-safe sequence.",
      Trigger.RACE,
      Repairs.MEMORY),
  DATA_RACE(
      "shared object that is not thread-safe",
      "Two threads are inside an object such as a HashMap or a SimpleDateFormat.",
      Trigger.RACE,
      List.of(Repair.LOCAL_VARIABLE, Repair.ONE_MONITOR)),
  THREAD_LOCAL_LEAK(
      "thread-local value leaks into the next request",
      "A server reuses a thread that still has a value.",
      Trigger.RACE,
      List.of(Repair.CLEAR_THREAD_LOCAL)),
  SESSION_LEAK(
      "session state leaks through the connection pool",
      "A pool reuses a session that still has a setting.",
      Trigger.RACE,
      List.of(Repair.TRANSACTION_SETTING)),
  RACE(
      "race condition",
      "Concurrent requests have a result that no serial order has.",
      Trigger.RACE,
      Repairs.CHECK),
  REMOTE_EFFECT(
      "remote effect in a transaction",
      "A rollback cannot undo a call.",
      Trigger.FAILURE,
      Repairs.DELIVERY),
  EARLY_ACKNOWLEDGEMENT(
      "message acknowledged before its effect",
      "The work for a message fails, and the message is not delivered again.",
      Trigger.FAILURE,
      List.of(Repair.WORK_IN_LISTENER)),
  AMBIGUOUS_COMMIT(
      "ambiguous commit",
      "A commit succeeds but throws an exception, so the code after the commit does not " + "run.",
      Trigger.FAILURE,
      Repairs.before(
          Repairs.DELIVERY,
          Repair.IDEMPOTENT_ENDPOINT,
          Repair.CLAIM_KEY,
          Repair.IDEMPOTENT_LISTENER,
          Repair.INBOX)),
  FALSE_COMPLETION(
      "failed work is marked as done",
      "A row records a success although its work has failed.",
      Trigger.FAILURE,
      Repairs.COMPLETION),
  STOPPED_WORKER(
      "background work stops after an exception",
      "An executor never repeats a periodic task that has thrown, and nothing restarts a "
          + "thread.",
      Trigger.FAILURE,
      List.of(Repair.CATCH_IN_TASK)),
  EXHAUSTED_RETRIES(
      "retries run out in an outage",
      "Work that must happen is only retried in memory.",
      Trigger.FAILURE,
      Repairs.DELIVERY),
  PARTIAL_FAILURE(
      "failure between two steps",
      "The work of a request is neither complete nor undone.",
      Trigger.FAILURE,
      Repairs.before(Repairs.DELIVERY, Repair.ONE_TRANSACTION)),
  UNRESOLVED_REQUEST(
      "unresolved request",
      "A request that runs at most once is interrupted, and waits for an operator.",
      Trigger.FAILURE,
      Repairs.before(Repairs.DELIVERY, Repair.IDEMPOTENT_ENDPOINT)),
  SKIPPED_JOB(
      "interrupted job",
      "A job on one instance is interrupted, and no instance repeats its run.",
      Trigger.FAILURE,
      List.of(Repair.RECURRING_TASK, Repair.CLAIM_ROWS)),
  BROAD_KEY(
      "idempotency key is too broad",
      "Different messages have one key, so all but the first are skipped.",
      Trigger.ALWAYS,
      List.of(Repair.IDEMPOTENT_LISTENER)),
  REPEATED_REQUEST(
      "request takes effect twice",
      "A request that is repeated with its idempotency key does not have the result of one "
          + "request.",
      Trigger.REDELIVERY,
      Repairs.before(
          Repairs.DELIVERY,
          Repair.IDEMPOTENT_ENDPOINT,
          Repair.CLAIM_KEY,
          Repair.IDEMPOTENT_LISTENER,
          Repair.INBOX));

  /** The kind of event that turns a fault into harm. */
  public enum Trigger {
    ALWAYS,
    RACE,
    FAILURE,
    REDELIVERY,
    LOAD
  }

  /** The lists of repairs that several kinds share. */
  private static final class Repairs {
    static final List<Repair> ROW_UPDATE =
        List.of(
            Repair.LOCK_ENTITY,
            Repair.LOCK_ROW,
            Repair.ATOMIC_COMMAND,
            Repair.ATOMIC_DOCUMENT_UPDATE,
            Repair.CONDITIONAL_UPDATE,
            Repair.VERSION_COLUMN,
            Repair.DISTRIBUTED_LOCK);
    static final List<Repair> CHECK =
        List.of(Repair.UNIQUE_KEY, Repair.LOCK_PARENT, Repair.DISTRIBUTED_LOCK);
    static final List<Repair> DELIVERY =
        List.of(
            Repair.HANDLER_KEY,
            Repair.KAFKA_OUTBOX,
            Repair.DURABLE_TASK,
            Repair.PENDING_ROW,
            Repair.OUTBOX_TABLE,
            Repair.SAGA);
    static final List<Repair> REPETITION =
        List.of(
            Repair.IDEMPOTENT_LISTENER,
            Repair.INBOX,
            Repair.TRANSACTIONAL_HANDLER,
            Repair.STEP_GUARD,
            Repair.IDEMPOTENT_ENDPOINT,
            Repair.CLAIM_KEY,
            Repair.RECURRING_TASK,
            Repair.HANDLER_KEY,
            Repair.IDEMPOTENCY_KEY,
            Repair.KEYED_CALL,
            Repair.OUTBOX_TABLE);
    static final List<Repair> CONFLICT = List.of(Repair.REPORT_CONFLICT, Repair.REPEAT_TRANSACTION);
    static final List<Repair> MEMORY =
        List.of(Repair.LOCAL_VARIABLE, Repair.ONE_MONITOR, Repair.STATE_IN_DATABASE);
    static final List<Repair> COMPLETION =
        List.of(Repair.WORK_IN_LISTENER, Repair.WORK_IN_HANDLER, Repair.MARK_AFTER_SUCCESS);

    static List<Repair> before(List<Repair> rest, Repair... first) {
      return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
  }

  private final String title;
  private final String explanation;
  private final Trigger trigger;
  private final String event;
  private final List<Repair> repairs;

  FaultKind(String title, String explanation, Trigger trigger, List<Repair> repairs) {
    this(title, explanation, trigger, "", repairs);
  }

  FaultKind(String title, String explanation, Trigger trigger, String event, List<Repair> repairs) {
    this.title = title;
    this.explanation = explanation;
    this.trigger = trigger;
    this.event = event;
    this.repairs = repairs;
  }

  /** Returns the kind with a title, or else the race that is not recognized further. */
  public static FaultKind titled(String title) {
    return Stream.of(values()).filter(each -> each.title.equals(title)).findFirst().orElse(RACE);
  }

  /** Returns the stable name, such as {@code lost-update}, with which the IDs of faults end. */
  public String rule() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a phrase in lower case, such as "lost update". */
  public String title() {
    return title;
  }

  public String explanation() {
    return explanation;
  }

  public Trigger trigger() {
    return trigger;
  }

  /**
   * Returns a sentence that describes the trigger of a suspicion, which has no trace to show it.
   */
  public String event() {
    return event;
  }

  /** Returns whether a review has a rule for this kind. */
  public boolean isSuspectable() {
    return !event.isEmpty();
  }

  /** Returns the repairs for all kinds of code, the preferred ones first. */
  public List<Repair> repairs() {
    return repairs;
  }
}
