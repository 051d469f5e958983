package dev.synod.patterns.idempotency;

/**
 * The scope in which a key is unique. The same key of another tenant, or for another operation, is
 * a different key.
 *
 * @param tenant the authenticated tenant; 0 to 255 characters
 * @param operation the name of the operation, 1 to 255 characters; use few different names, since
 *     observers count by it
 */
public record IdempotencyScope(String tenant, String operation) {

  private static final int MOST = 255;

  public IdempotencyScope {
    if (tenant.length() > MOST) {
      throw new IllegalArgumentException(
          "tenant of %d characters, expected at most %d".formatted(tenant.length(), MOST));
    }
    if (operation.isEmpty() || operation.length() > MOST) {
      throw new IllegalArgumentException(
          "operation of %d characters, expected 1 to %d".formatted(operation.length(), MOST));
    }
  }
}
