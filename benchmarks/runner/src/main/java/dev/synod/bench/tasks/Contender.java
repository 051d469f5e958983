package dev.synod.bench.tasks;

import java.util.List;

/** A task queue whose handler calls {@link Ledger#ran}. Its workers are stopped at first. */
interface Contender extends AutoCloseable {
  /** The number of handlers that each contender runs at once. */
  int THREADS = 20;

  /** A named way to create a contender. */
  record Kind(String name, Opener opener) {}

  /** Creates a contender and its tables. */
  interface Opener {
    Contender open(Database database, Ledger ledger) throws Exception;
  }

  /** Returns Synod, followed by its peers. */
  static List<Kind> all() {
    return List.of(
        new Kind("Synod", SynodTasks::new),
        new Kind("db-scheduler", DbSchedulerPeer::new),
        new Kind("JobRunr", JobRunrPeer::new),
        new Kind("Spring Modulith", ModulithPeer::new),
        new Kind("gruelbox", GruelboxPeer::new));
  }

  /** Stores consecutive tasks while the workers are stopped. This is not measured. */
  void store(int first, int count) throws Exception;

  /** Starts the workers, which also run the stored tasks. */
  void start() throws Exception;

  /** Commits an order with one task, and returns the time at which the commit was requested. */
  long order(int number) throws Exception;

  /**
   * Makes idle workers look for tasks. A throughput measurement calls this regularly, because it is
   * shorter than the poll interval of one peer, which a sustained load would hide.
   */
  default void skipPollInterval() {}

  /** Returns a query for the number of tasks whose completion has not been committed. */
  String unfinished();

  @Override
  void close();
}
