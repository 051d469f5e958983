package dev.synod.stores.mongodb;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Stored;
import java.util.List;
import java.util.Optional;
import org.bson.Document;
import org.bson.types.Binary;
import org.jspecify.annotations.Nullable;

/** The fields of a document. Instants are microseconds since 1970 by the server's clock. */
final class Fields {

  static final String KEY = "_id";
  static final String VALUE = "value";

  /** Missing in a placeholder, which is not an entry yet. */
  static final String REVISION = "revision";

  static final String NONCE = "nonce";
  static final String RELEASED = "released";
  static final String LEASE_END = "leaseEnd";
  static final String RETENTION = "retention";
  static final String FORGET_AT = "forgetAt";

  /** The request that inserted the document; it tells documents apart that had the same key. */
  static final String CREATED_BY = "createdBy";

  /** The last request, its instant, and its result. */
  static final String CHECKED_BY = "checkedBy";

  static final String CHECKED_AT = "checkedAt";
  static final String OUTCOME = "outcome";

  /** The greatest deleted revision. Its document has the key 0, which is not a text. */
  static final String FLOOR = "floor";

  private Fields() {}

  /** The server's clock, as an expression. It is constant during a command. */
  static Document now() {
    return new Document("$multiply", List.of(new Document("$toLong", "$$NOW"), 1_000L));
  }

  /** What a query has to return for {@link #entry}. */
  static Document asOfNow() {
    Document projection = new Document(CHECKED_AT, now());
    List.of(VALUE, REVISION, NONCE, RELEASED, LEASE_END, RETENTION)
        .forEach(field -> projection.append(field, 1));
    return projection;
  }

  /** The entry when the document was checked; empty for a placeholder. */
  static Optional<Entry> entry(@Nullable Document document) {
    if (document == null || !document.containsKey(REVISION)) {
      return Optional.empty();
    }
    Stored stored =
        new Stored(
            document.getString(KEY),
            Bytes.of(document.get(VALUE, Binary.class).getData()),
            number(document, REVISION),
            Nonce.parse(document.getString(NONCE)),
            document.getBoolean(RELEASED),
            number(document, LEASE_END),
            number(document, RETENTION));
    return Optional.of(stored.entry(number(document, CHECKED_AT)));
  }

  /**
   * Reads a number; zero if it is missing. A dump and restore may narrow small numbers to 32 bits.
   */
  static long number(Document document, String field) {
    return document.get(field) instanceof Number number ? number.longValue() : 0;
  }
}
