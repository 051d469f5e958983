package dev.synod.stores.etcd;

import dev.synod.patterns.store.StoreException;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** A failed request to etcd. */
final class EtcdCallException extends Exception {
  private static final long serialVersionUID = 1;

  private final String reason;
  private final Status.Code code;

  EtcdCallException(String reason, Status.Code code, @Nullable Throwable cause) {
    super(reason, cause);
    this.reason = reason;
    this.code = code;
  }

  /**
   * Whether the failure is permanent until the rights or settings change. Nothing was changed then.
   */
  boolean isPermanent() {
    return switch (code) {
      case PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED, INVALID_ARGUMENT -> true;
      case OK,
          CANCELLED,
          UNKNOWN,
          DEADLINE_EXCEEDED,
          NOT_FOUND,
          ALREADY_EXISTS,
          RESOURCE_EXHAUSTED,
          FAILED_PRECONDITION,
          ABORTED,
          OUT_OF_RANGE,
          INTERNAL,
          UNAVAILABLE,
          DATA_LOSS ->
          false;
    };
  }

  /** A description of the failure. */
  String reason() {
    return reason;
  }

  boolean is(Status.Code expected) {
    return code == expected;
  }

  /** Whether a transaction used a lease that has ended. Nothing was changed then. */
  boolean isLeaseGone() {
    return code == Status.Code.NOT_FOUND;
  }

  StoreException thrown() {
    return new StoreException(reason, !isPermanent(), this);
  }
}
