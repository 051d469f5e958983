package dev.synod.bench.coordination;

/**
 * Repeats one operation in several threads.
 *
 * @param name for the table
 * @param work that it does
 */
record Contender(String name, Work work) {

  /** An operation to measure. */
  interface Work {

    /**
     * Runs the operation once.
     *
     * @param thread which of the threads, from 0: each has keys of its own
     * @param round how often this thread has done it before
     */
    void once(int thread, long round) throws Exception;
  }
}
