package dev.synod.deployment.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.Sample;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The generated schema and statements keep their promises on PostgreSQL, through its driver. */
@Large
class SqlGuaranteesTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: balances
          ops: [{id: save, kind: write, rate: 1}, {id: debit, kind: rmw, rate: 1}]
          invariants: [{id: range, type: lower-bound, expr: 0 <= cents <= 500, ops: [debit, save]}]
          never: [lost]
        - id: bookings
          ops: [{id: book, kind: insert, rate: 1}]
          invariants:
            - {id: room, type: unique, expr: "unique(bookings.room, bookings.night)", ops: [book]}
            - {id: mail, type: unique, expr: unique(email), ops: [book]}
            - {id: words, type: unique, expr: no two guests have one name, ops: [book]}
        - id: events
          ops: [{id: append, kind: insert, rate: 1}, {id: redact, kind: rmw, rate: 1}]
          invariants: [{id: once, type: unique, expr: "unique(stream, version)", ops: [append]}]
        - {id: tokens, writes: 1, expiresAfter: 1h}
        - id: refreshes
          ops: [{id: issue, kind: insert, rate: 1}]
          invariants: [{id: of, type: foreign-key, expr: token in tokens.id, ops: [issue]}]
        - id: invoices
          key: tenant,number
          ops: [{id: bill, kind: insert, rate: 1}, {id: settle, kind: write, rate: 1}]
          invariants:
            - {id: gapless, type: sequence, expr: sequence(number), ops: [bill]}
            - {id: flow, type: transition, expr: open -> settled, ops: [settle]}
        - id: orders
          ops: [{id: place, kind: insert, rate: 1}, {id: advance, kind: rmw, rate: 1}]
          invariants: [{id: flow, type: transition, expr: new -> paid -> sent, ops: [advance]}]
      """;

  private static final Sample.Files FILES =
      Sample.oneServer("postgresql", "PostgreSQL", "17").files(REQUIREMENTS);

  private static final Pattern PARAMETER = Pattern.compile(":(\\w+)");

  private static PostgresDatabase server;

  @BeforeAll
  static void start() {
    server = PostgresServer.unforced().newDatabase();
    server.execute(FILES.text("postgresql/schema.sql"));
  }

  private static int run(Connection connection, String sql, Map<String, ?> values)
      throws SQLException {
    List<String> names = PARAMETER.matcher(sql).results().map(each -> each.group(1)).toList();
    try (PreparedStatement statement =
        connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"))) {
      for (int i = 0; i < names.size(); i++) {
        statement.setObject(i + 1, values.get(names.get(i)).toString(), Types.OTHER);
      }
      return statement.executeUpdate();
    }
  }

  private static int call(String operation, Map<String, ?> values) {
    try (Connection connection = server.connect()) {
      return run(connection, FILES.statement("postgresql", operation), values);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Starts the second call while the first is uncommitted, and returns the rows of both. */
  private static List<Integer> race(String operation, Map<String, ?> first, Map<String, ?> second)
      throws SQLException {
    try (Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      int rows = run(connection, FILES.statement("postgresql", operation), first);
      CompletableFuture<Integer> rival =
          CompletableFuture.supplyAsync(() -> call(operation, second));
      while (!rival.isDone()
          && server.value("select count(*) from pg_locks where not granted").equals("0")) {
        Thread.onSpinWait();
      }
      connection.commit();
      return List.of(rows, rival.join());
    }
  }

  private static Map<String, ?> balance(String id, int cents, int version) {
    return Map.of("id", id, "cents", cents, "value", "{}", "version", version);
  }

  private static Map<String, ?> booking(String id, String room, String night, String email) {
    return Map.of("id", id, "room", room, "night", night, "email", email, "value", "{}");
  }

  @Test
  void oneOfTwoConcurrentWritesIsRejectedAndSoIsARetryAfterALostResponse() throws SQLException {
    call("(fill)", balance("a", 100, 0));

    assertThat(race("save", balance("a", 70, 0), balance("a", 90, 0))).containsExactly(1, 0);
    assertThat(call("save", balance("a", 70, 0))).isZero();
    assertThat(server.value("select cents || ' ' || version from balances where id = 'a'"))
        .isEqualTo("70 1");
  }

  @Test
  void aWriteDoesNotUndoADebitSinceItsRead() {
    call("(fill)", balance("b", 100, 0));
    call("debit", Map.of("id", "b", "amount", 30));

    assertThat(call("save", balance("b", 100, 0))).isZero();
  }

  @Test
  void aRangeHoldsAtBothEnds() {
    call("(fill)", balance("c", 100, 0));

    assertThat(call("debit", Map.of("id", "c", "amount", 101))).isZero();
    assertThatThrownBy(() -> call("save", balance("c", 501, 0))).hasMessageContaining("range");
  }

  @Test
  void oneOfTwoConcurrentBookingsWins() throws SQLException {
    assertThat(race("book", booking("1", "7", "mon", "a"), booking("2", "7", "mon", "b")))
        .containsExactly(1, 0);
    assertThat(race("book", booking("3", "7", "tue", "c"), booking("4", "8", "tue", "c")))
        .containsExactly(1, 0);
  }

  @Test
  void freeTextIsShownAsNotEnforced() {
    assertThat(FILES.text("postgresql/operations.md"))
        .contains("`no two guests have one name` | **not enforced**")
        .doesNotContain("the primary key");
  }

  @Test
  void aColumnCalledVersionIsNotTheVersionOfTheRow() throws SQLException {
    call("append", Map.of("id", "e", "stream", "s", "version", "7", "value", "{}"));

    assertThat(call("redact", Map.of("id", "e", "value", "{}", "version_", 0))).isOne();
    assertThat(server.value("select version from events")).isEqualTo("7");
  }

  @Test
  void theStatementRejectsASkippedStateAndARepeatedTransition() {
    call("place", Map.of("id", "o", "value", "{}"));

    assertThat(call("advance", Map.of("id", "o", "state", "new", "next_state", "sent"))).isZero();
    assertThat(call("advance", Map.of("id", "o", "state", "new", "next_state", "paid"))).isOne();
    assertThat(call("advance", Map.of("id", "o", "state", "paid", "next_state", "paid"))).isZero();
  }

  @Test
  void rulesThatTheStatementsMissAreShownAsNotEnforced() {
    assertThat(FILES.text("postgresql/operations.md"))
        .contains(
            "`sequence(number)` | **not enforced**",
            "`open -> settled` | **not enforced**",
            "`new -> paid -> sent` | trigger");
  }

  @Test
  void aReferencedRowDoesNotStopTheExpiryOfOthers() throws SQLException {
    server.execute(
        "insert into tokens (id, value, written)"
            + " values ('used', '{}', '2000-01-01'), ('unused', '{}', '2000-01-01')");
    call("issue", Map.of("id", "r", "token", "used", "value", "{}"));
    String page = FILES.text("postgresql/operations.md");
    int begin = page.indexOf("WITH", page.indexOf("## tokens"));

    server.execute(page.substring(begin, page.indexOf("```", begin)));

    assertThat(server.value("select string_agg(id, ',') from tokens")).isEqualTo("used");
  }
}
