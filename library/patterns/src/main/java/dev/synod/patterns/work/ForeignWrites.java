package dev.synod.patterns.work;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.Scope;
import java.sql.Connection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports that a thread has obtained a result from one of Synod's stores. Any such result can
 * reveal the writes of other threads or processes, such as those of a lock's previous holder, and a
 * read replica may not have these writes yet.
 *
 * <p>The client of each kind of store makes its calls through {@link #obtain}, so a feature that is
 * built on a client reports nothing itself.
 */
@Internal
public final class ForeignWrites {

  private static final ThreadLocal<@Nullable Listeners> CURRENT = new ThreadLocal<>();

  private record Listeners(Listener innermost, @Nullable Listeners enclosing) {}

  /** Learns of the results that a thread obtains. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Runs after a store has returned a result.
     *
     * @param joined the connection on which the store was asked; null if the store used its own
     * @param isEmpty whether a lookup has found nothing
     */
    void obtained(@Nullable Connection joined, boolean isEmpty);
  }

  /** A call to a store. */
  @FunctionalInterface
  public interface StoreCall<R extends @Nullable Object, E extends Throwable> {
    /** Makes the call. */
    R make() throws E;
  }

  private ForeignWrites() {}

  /** Runs a listener for each result of the calling thread, until the scope is closed. */
  public static Scope listen(Listener listener) {
    Listeners enclosing = CURRENT.get();
    CURRENT.set(new Listeners(listener, enclosing));
    return enclosing == null ? CURRENT::remove : () -> CURRENT.set(enclosing);
  }

  /** Makes a call to a store, and reports the result. */
  public static <R extends @Nullable Object, E extends Throwable> R obtain(StoreCall<R, E> call)
      throws E {
    return obtain(null, call);
  }

  /**
   * Makes a call that may join the caller's transaction, and reports the result likewise.
   *
   * @param joined the connection that the call uses; null if the store uses its own
   */
  public static <R extends @Nullable Object, E extends Throwable> R obtain(
      @Nullable Connection joined, StoreCall<R, E> call) throws E {
    R result = call.make();
    boolean isEmpty = result instanceof Optional<?> found && found.isEmpty();
    for (Listeners each = CURRENT.get(); each != null; each = each.enclosing) {
      each.innermost.obtained(joined, isEmpty);
    }
    return result;
  }
}
