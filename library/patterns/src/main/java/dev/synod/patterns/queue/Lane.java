package dev.synod.patterns.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.api.Internal;

/**
 * The priority and tenant of a task, which determine when it is claimed.
 *
 * @param priority from {@link #MIN_PRIORITY} to {@link #MAX_PRIORITY}; higher ones run first
 * @param tenant at most {@link #MAX_TENANT_BYTES} bytes of UTF-8, without control characters. The
 *     tasks that have no tenant share the empty string.
 */
public record Lane(int priority, String tenant) {
  /** The lowest priority. */
  public static final int MIN_PRIORITY = -100;

  /** The highest priority. */
  public static final int MAX_PRIORITY = 100;

  /** The maximum length of a tenant, in bytes. */
  public static final int MAX_TENANT_BYTES = 200;

  /** Priority 0 and no tenant. */
  public static final Lane DEFAULT = new Lane(0, "");

  private static final int DEFAULT_RANK = 500;
  private static final int RANK_DIGITS = 3;

  public Lane {
    if (priority < MIN_PRIORITY || priority > MAX_PRIORITY) {
      throw new IllegalArgumentException(
          "the priority is %s, expected %s to %s".formatted(priority, MIN_PRIORITY, MAX_PRIORITY));
    }
    int bytes = tenant.getBytes(UTF_8).length;
    if (bytes > MAX_TENANT_BYTES) {
      throw new IllegalArgumentException(
          "the tenant has %s bytes, expected at most %s".formatted(bytes, MAX_TENANT_BYTES));
    }
    if (bytes > 0) {
      NewTask.checkText("tenant", tenant);
    }
  }

  /**
   * Returns the value of the column {@code lane}: three digits for 500 minus the priority, and then
   * the tenant. An index on it has the highest priority first.
   */
  @Internal
  public String stored() {
    return (DEFAULT_RANK - priority) + tenant;
  }

  /** Reads the result of {@link #stored}. */
  @Internal
  public static Lane ofStored(String stored) {
    int rank = Integer.parseInt(stored.substring(0, RANK_DIGITS));
    return new Lane(DEFAULT_RANK - rank, stored.substring(RANK_DIGITS));
  }
}
