package dev.synod.patterns.commit;

/**
 * A participant's part of one transaction. Used by one thread at a time, not always the same.
 * Failures are as described in {@link Participant}.
 *
 * @param <R> the resource that the work uses
 */
public interface Branch<R> extends AutoCloseable {

  /** Returns the resource to work with until {@link #prepare}. */
  R resource();

  /** Prepares to commit and votes. {@link Vote.Prepared} is durable before this returns. */
  Vote prepare();

  /**
   * Commits or rolls back. Committing without {@link #prepare} is a one-phase commit, which may
   * fail.
   *
   * @return false if the part was prepared, but another process has already ended it
   */
  boolean end(Decision decision);

  /**
   * Frees the resources. A prepared part stays prepared; any other is rolled back. Never throws.
   */
  @Override
  void close();
}
