package dev.synod.patterns.store;

import java.util.function.Consumer;

/**
 * Notifications of changed entries. They may be lost, repeated, late or wrong. So also poll, and
 * read the store before you act.
 */
public interface Watch {

  /**
   * Calls the listener with the key of each entry that is put or released, when the change is
   * visible. The end or renewal of a lease gives no notification.
   *
   * @param prefix of all keys; empty for every key
   * @param listener called by any thread, also concurrently; must return quickly. Its exceptions
   *     are dropped.
   * @throws IllegalArgumentException if the prefix is beyond the limits
   * @throws StoreException if the store is closed or did not answer
   */
  Subscription watch(String prefix, Consumer<String> listener);

  /** An active subscription. */
  interface Subscription extends AutoCloseable {

    /** Ends the subscription. A notification may still arrive afterwards. Idempotent. */
    @Override
    void close();
  }
}
