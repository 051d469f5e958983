package dev.synod.patterns.store;

import java.util.Optional;

/** The result of an operation. */
public sealed interface Result {

  /**
   * The operation has been applied, now or at an earlier attempt with the same nonce.
   *
   * @param entry the current entry. After a retry its lease may be short or over: check {@link
   *     Entry#leaseLeft} before acting on it.
   */
  record Applied(Entry entry) implements Result {}

  /**
   * The guard did not hold, and this attempt changed nothing. After {@link Unknown}, an earlier
   * attempt may still have been applied and then overwritten.
   *
   * @param entry as it was when the guard was tested; empty if there was none
   */
  record Refused(Optional<Entry> entry) implements Result {}

  /**
   * The operation may have been applied, may not have been, or may still be on its way. Retry it
   * with the same nonce, or let the lease end.
   *
   * @param reason a description of the failure
   */
  record Unknown(String reason) implements Result {}
}
