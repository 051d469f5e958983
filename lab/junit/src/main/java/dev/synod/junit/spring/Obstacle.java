package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Why a hunt cannot simulate something.
 *
 * @param reason one or two sentences for the user
 */
@Internal
public record Obstacle(Kind kind, String reason) {

  /** What stands in the way. */
  public enum Kind {
    /** The context has no DataSource. */
    NO_DATABASE,
    /** The database is of another product, or cannot be cloned or read. */
    DATABASE,
    /** The database has more rows than a state may hold. */
    TOO_MANY_ROWS,
    /** A bean cannot be put under the control of a simulation. */
    BEANS,
    /** The context has been closed. */
    CLOSED,
    /** The second instance does not start. */
    SECOND_INSTANCE,
    /** The instances would share a static field or lock, which real ones do not. */
    STATIC_STATE
  }

  /** Ends an operation that has met an obstacle. */
  public static final class Met extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    Met(Kind kind, String reason, @Nullable Throwable cause) {
      super(reason, cause);
      this.kind = kind;
    }

    /** Returns what stands in the way. */
    public Obstacle obstacle() {
      return new Obstacle(kind, String.valueOf(getMessage()));
    }
  }
}
