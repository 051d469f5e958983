package dev.synod.time.hybrid;

/**
 * Durable storage for an upper bound of issued timestamps, such as a synced file or a database row.
 * After a restart the clock continues above it.
 */
public interface PersistedUpperBound {

  /** The bound that was stored last, in milliseconds since 1970; 0 if none ever was. */
  long load();

  /**
   * Stores a bound, greater than those before. When this returns the bound is durable: it survives
   * a crash of this machine. An exception goes to the caller of the clock, which then has not
   * advanced.
   *
   * @param epochMillis in milliseconds since 1970
   */
  void store(long epochMillis);
}
