package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.commit.StoredDecisions;
import dev.synod.patterns.election.ElectionOptions;
import dev.synod.patterns.election.LeaderElection;
import dev.synod.patterns.guard.StoreFence;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.IdempotentAction;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** An entry of every kind, as this version writes them and all later ones have to read them. */
public final class StoredData {

  static final Duration YEAR = Duration.ofDays(366);

  /** The year 2200, in microseconds: to it leases are moved, so that they never end in a test. */
  public static final long FAR = 7_258_118_400_000_000L;

  static final String CONTENTS = "contents";

  /** With what databases, patterns and shells take for something else; 2, 3 and 4 bytes. */
  static final String UNUSUAL = " %_*?[a]{b}'\"`\\;$1:/ÄŁ語\uFFFD𝄞😀";

  private static final int LONG_BYTES = 20_000;

  private static final IdempotencyScope SCOPE = new IdempotencyScope("tenant é", "pay");

  /** Leases that are moved are those of more than a second. */
  private static final String MOVE_LEASES =
      "update synod_entry set lease_end = " + FAR + " where lease_end > revision + 1000000";

  private static final String MOVE_FLOOR = "update synod_floor set revision = " + FAR;

  private StoredData() {}

  /** All bytes in turn; more than databases keep within a row. */
  static Bytes longAndBinary() {
    byte[] bytes = new byte[LONG_BYTES];
    for (int index = 0; index < bytes.length; index++) {
      bytes[index] = (byte) index;
    }
    return Bytes.of(bytes);
  }

  /** Writes the entries into an empty store, and last of all what it says of them. */
  public static void write(CoordinationStore store) throws InterruptedException {
    applied(store, claim("lock/expired", 1, Duration.ofMillis(1)));
    applied(store, claim("lock/held", 2, YEAR));
    Entry held = applied(store, claim("lock/released", 3));
    applied(store, Operation.release(held, nonce(4)));
    applied(store, Operation.claim("long", nonce(5), longAndBinary(), YEAR, YEAR));
    applied(store, claim(UNUSUAL, 6, YEAR));
    Leases leases = Leases.over(store, new JvmHost());
    new StoreFence(leases, YEAR).admit("account", 7);
    assertThat(election(leases, "first").tryLead(reason -> {})).isPresent();
    request(leases, "completed", context -> new ActionResult.Definite<>("paid"));
    request(leases, "unresolved", context -> new ActionResult.Unknown<>("no answer"));
    StoredSagas.write(store);
    StoredDecisions.write(store);
    applied(store, Operation.claim(CONTENTS, nonce(8), Bytes.utf8(contents(store)), YEAR, YEAR));
  }

  private static Entry applied(CoordinationStore store, Operation operation) {
    return ((Result.Applied) store.apply(operation)).entry();
  }

  static LeaderElection election(Leases leases, String candidate) {
    ElectionOptions options = new ElectionOptions(YEAR, Duration.ofSeconds(2), YEAR);
    return new LeaderElection(leases, "region", candidate, options);
  }

  static Outcome<String> request(Leases leases, String key, IdempotentAction<String> action)
      throws InterruptedException {
    return idempotency(leases)
        .execute(
            SCOPE,
            new IdempotencyKey(key),
            Fingerprint.of(Bytes.utf8(key)),
            ResultCodec.text(),
            action);
  }

  static Idempotency idempotency(Leases leases) {
    return new Idempotency(leases, IdempotencyOptions.DEFAULT, FailureClassifier.cautious());
  }

  /** A line for each entry but one. */
  static String contents(CoordinationStore store) {
    return store.orderedScan().orElseThrow().byKey("", "", 100).stream()
        .filter(entry -> !entry.key().equals(CONTENTS))
        .map(entry ->
            "%s, %d bytes with hash %08x, revision %d, nonce %s, released %s"
                .formatted(
                    entry.key(),
                    entry.value().size(),
                    entry.value().hashCode(),
                    entry.revision(),
                    entry.nonce(),
                    entry.released()))
        .collect(Collectors.joining("\n"));
  }

  /** Makes what was written independent of the day on which it is read. */
  public static void moveToTheFuture(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(MOVE_LEASES);
      statement.execute(MOVE_FLOOR);
    }
  }

  /**
   * The rows as statements.
   *
   * @param binary how the database writes bytes, with {@code %s} for their hexadecimal digits
   * @param end of each statement
   */
  public static String dump(Connection connection, String binary, String end) throws SQLException {
    return "delete from synod_floor"
        + end
        + rows(
            connection,
            "synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released,"
                + " lease_end, retention)",
            binary,
            end)
        + rows(connection, "synod_floor", binary, end);
  }

  /** As {@link #dump}, for one table, whose name may be followed by a list of columns. */
  public static String rows(Connection connection, String table, String binary, String end)
      throws SQLException {
    int columns = table.indexOf('(');
    String select =
        columns < 0
            ? "select * from " + table
            : "select %s from %s"
                .formatted(
                    table.substring(columns + 1, table.length() - 1), table.substring(0, columns));
    StringBuilder inserts = new StringBuilder();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(select)) {
      ResultSetMetaData types = rows.getMetaData();
      while (rows.next()) {
        inserts.append("insert into ").append(table).append(" values (");
        for (int column = 1; column <= types.getColumnCount(); column++) {
          inserts.append(column == 1 ? "" : ", ").append(literal(rows, column, binary));
        }
        inserts.append(')').append(end);
      }
    }
    return inserts.toString();
  }

  private static String literal(ResultSet row, int column, String binary) throws SQLException {
    return switch (row.getObject(column)) {
      case null -> "null";
      case byte[] bytes -> binary.formatted(HexFormat.of().formatHex(bytes));
      case Blob ignored -> binary.formatted(HexFormat.of().formatHex(row.getBytes(column)));
      case Number number -> number.toString();
      case Boolean flag -> flag.toString();
      default -> "'" + row.getString(column).replace("'", "''") + "'";
    };
  }
}
