package dev.synod.stores.mongodb;

import static dev.synod.stores.mongodb.Fields.CHECKED_AT;
import static dev.synod.stores.mongodb.Fields.CHECKED_BY;
import static dev.synod.stores.mongodb.Fields.CREATED_BY;
import static dev.synod.stores.mongodb.Fields.FORGET_AT;
import static dev.synod.stores.mongodb.Fields.LEASE_END;
import static dev.synod.stores.mongodb.Fields.NONCE;
import static dev.synod.stores.mongodb.Fields.OUTCOME;
import static dev.synod.stores.mongodb.Fields.RELEASED;
import static dev.synod.stores.mongodb.Fields.RETENTION;
import static dev.synod.stores.mongodb.Fields.REVISION;
import static dev.synod.stores.mongodb.Fields.VALUE;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.bson.types.Binary;
import org.bson.types.ObjectId;

/**
 * An operation as an update pipeline, by which the server decides as {@link Stored#decide} does.
 *
 * @param operation the operation to apply
 * @param placeholder the only placeholder that this update may turn into an entry
 * @param floor as read after that placeholder was seen
 */
record Update(Operation operation, ObjectId placeholder, long floor) {

  private static final String WRITTEN = "written";
  private static final String REPEATED = "repeated";
  private static final String REFUSED = "refused";
  private static final String NEEDS_FLOOR = "needs floor";

  private static final String NOW = "$" + CHECKED_AT;
  private static final Duration PLACEHOLDER_RETENTION = Duration.ofMinutes(1);

  /** The first request, which knows no placeholder. */
  static Update first(Operation operation) {
    return new Update(operation, new ObjectId(), 0);
  }

  /**
   * Returns the stages of the pipeline. They always change the document: a deposed primary would
   * acknowledge an update that changes nothing, and so refuse an operation because of stale data.
   */
  List<Document> pipeline() {
    ObjectId request = new ObjectId();
    Document check =
        new Document(CHECKED_BY, request)
            .append(CHECKED_AT, Fields.now())
            .append(CREATED_BY, orElse(CREATED_BY, request))
            .append(FORGET_AT, orElse(FORGET_AT, plus(Fields.now(), PLACEHOLDER_RETENTION)));
    Document changed = call("$mergeObjects", "$$ROOT", changes());
    return List.of(
        new Document("$set", check),
        new Document("$set", new Document(OUTCOME, outcome())),
        new Document("$replaceWith", call("$cond", is(OUTCOME, WRITTEN), changed, "$$ROOT")));
  }

  /** The result in the updated document; empty if it is a placeholder that needs the floor. */
  static Optional<Result> result(Document updated) {
    return switch (updated.getString(OUTCOME)) {
      case WRITTEN, REPEATED -> Fields.entry(updated).map(Result.Applied::new);
      case REFUSED -> Optional.of(new Result.Refused(Fields.entry(updated)));
      default -> Optional.empty();
    };
  }

  private Document outcome() {
    Document mayWrite = call("$or", orElse(REVISION, false), is(CREATED_BY, placeholder));
    Document ifItHolds = call("$cond", mayWrite, WRITTEN, NEEDS_FLOOR);
    return call("$cond", isRepeated(), REPEATED, call("$cond", holds(), ifItHolds, REFUSED));
  }

  private Object isRepeated() {
    Document sameNonce = is(NONCE, operation.nonce().toString());
    return switch (operation.mutation()) {
      case Mutation.Put put -> call("$and", sameNonce, is(RELEASED, false));
      case Mutation.Release release -> call("$and", sameNonce, is(RELEASED, true));
      case Mutation.Renew renew -> false;
    };
  }

  private Document holds() {
    Document held = call("$and", is(RELEASED, false), call("$lt", NOW, "$" + LEASE_END));
    return switch (operation.guard()) {
      case Guard.AbsentOrExpired() -> call("$not", held);
      case Guard.Owner(Nonce nonce, long revision) ->
          call("$and", held, is(NONCE, nonce.toString()), is(REVISION, revision));
      case Guard.Revision(long revision) -> call("$eq", orElse(REVISION, 0L), revision);
    };
  }

  private Document changes() {
    return switch (operation.mutation()) {
      case Mutation.Put(Bytes value, Duration lease, Duration retention) ->
          ending(plus(NOW, lease), micros(retention), revised(value, false));
      case Mutation.Renew(Duration lease) ->
          ending(call("$max", "$" + LEASE_END, plus(NOW, lease)), "$" + RETENTION, new Document());
      case Mutation.Release() -> ending(NOW, "$" + RETENTION, revised(Bytes.EMPTY, true));
    };
  }

  private Document revised(Bytes value, boolean released) {
    return new Document(REVISION, call("$max", NOW, call("$add", orElse(REVISION, floor), 1L)))
        .append(NONCE, operation.nonce().toString())
        .append(RELEASED, released)
        .append(VALUE, new Binary(value.toArray()));
  }

  private static Document ending(Object leaseEnd, Object retention, Document others) {
    return others
        .append(LEASE_END, leaseEnd)
        .append(RETENTION, retention)
        .append(FORGET_AT, call("$add", leaseEnd, retention));
  }

  private static Document plus(Object instant, Duration duration) {
    return call("$add", instant, micros(duration));
  }

  private static long micros(Duration duration) {
    return TimeUnit.MICROSECONDS.convert(duration);
  }

  private static Document is(String field, Object value) {
    return call("$eq", "$" + field, value);
  }

  private static Document orElse(String field, Object otherwise) {
    return call("$ifNull", "$" + field, otherwise);
  }

  private static Document call(String operator, Object... arguments) {
    return new Document(operator, List.of(arguments));
  }
}
