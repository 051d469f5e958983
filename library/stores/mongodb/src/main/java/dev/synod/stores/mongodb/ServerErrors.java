package dev.synod.stores.mongodb;

import com.mongodb.MongoServerException;
import com.mongodb.MongoWriteConcernException;
import java.util.Set;

/**
 * Tells permanent errors of the server from transient ones. The codes are those of MongoDB's {@code
 * error_codes.yml}. An unlisted code counts as transient, because an unknown outcome is always safe
 * to report. So does a rejected login, since passwords are rotated.
 */
final class ServerErrors {

  static final int UNAUTHORIZED = 13;

  /** The server rejected the command itself, and would reject every retry. */
  private static final Set<Integer> REJECTED =
      Set.of(
          2, // BadValue
          9, // FailedToParse
          14, // TypeMismatch
          20, // IllegalOperation
          59, // CommandNotFound
          67, // CannotCreateIndex
          72, // InvalidOptions
          85, // IndexOptionsConflict
          86, // IndexKeySpecsConflict
          115, // CommandNotSupported
          121, // DocumentValidationFailure
          148, // ReadConcernMajorityNotEnabled
          166, // CommandNotSupportedOnView
          168, // InvalidPipelineOperator
          238, // NotImplemented
          // MongoDB uses the next three codes only internally.
          303, // Amazon DocumentDB: unsupported feature
          304, // Amazon DocumentDB: unsupported stage
          305, // Amazon DocumentDB: unsupported operator
          323, // APIStrictError
          40324); // an unrecognized pipeline stage

  private ServerErrors() {}

  /** Whether the server does not support a command. A failed write concern follows the write. */
  static boolean isRejection(RuntimeException failure) {
    return failure instanceof MongoServerException server
        && !(server instanceof MongoWriteConcernException)
        && REJECTED.contains(server.getCode());
  }

  /** Whether a retry cannot succeed until an operator has acted. */
  static boolean isPermanent(RuntimeException failure) {
    return isRejection(failure)
        || (failure instanceof MongoServerException server && server.getCode() == UNAUTHORIZED);
  }
}
