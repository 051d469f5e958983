package dev.synod.kafka;

import dev.synod.patterns.saga.StepGuard;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The application's tables in the crash test, and what must hold for them at the end. */
final class Books {
  static final int KEYS = 16;

  /** The effects have no unique constraint, which would hide a repeated one. */
  private static final String TABLES =
      """
      create table counter (key text primary key, number bigint not null);
      create table placed (id text primary key, key text not null, number bigint not null);
      create table effect (position bigserial, path text, id text, key text, number bigint);
      create table rolled_back (at timestamptz default now());
      create table saga (id text primary key, pay_at timestamptz not null, answer text);
      create index on saga (pay_at) where answer is null;
      create table step (position bigserial, id text, what text);
      insert into counter select 'key-' || n, 0 from generate_series(0, %d) n
      """
          .formatted(KEYS - 1);

  private static final Map<String, String> VIOLATIONS = new LinkedHashMap<>();

  static {
    VIOLATIONS.put(
        "lost",
        """
        select path || ' ' || id from (
          select path, id, key, number from placed, (values ('kafka'), ('handler')) paths (path)
          except select path, id, key, number from effect) missing
        """);
    VIOLATIONS.put(
        "never committed",
        "select path || ' ' || id from effect left join placed p using (id) where p.key is null");
    VIOLATIONS.put(
        "applied twice",
        "select path || ' ' || id from effect group by path, id having count(*) > 1");
    VIOLATIONS.put(
        "out of order",
        """
        select concat_ws(' ', path, key, number, 'after', previous) from (
          select *, lag(number) over (partition by path, key order by position) previous
          from effect) pairs
        where number < previous
        """);
    VIOLATIONS.put(
        "wrong saga outcome",
        """
        select concat_ws(' ', id, answer, steps) from saga full join (
          select id, string_agg(what, ', ' order by position) steps from step group by id) done
          using (id)
        where pay_at is null or steps is distinct from
          case answer when 'ACCEPTED' then 'reserved, shipped ' || id else 'reserved, freed' end
        """);
  }

  private Books() {}

  static void create(Connection connection) throws SQLException {
    query(connection, TABLES);
    query(connection, StepGuard.DDL);
  }

  /** Records an event, and returns its number within the key. */
  static long place(Connection connection, String id, String key) throws SQLException {
    return number(
        connection,
        """
        with next as (update counter set number = number + 1 where key = ? returning key, number)
        insert into placed select ?, key, number from next returning number
        """,
        key,
        id);
  }

  /** Keeps a transaction open, as slow statements would. */
  static void linger(Connection connection, int millis) throws SQLException {
    query(connection, "select pg_sleep(?)", millis / 1000.0);
  }

  static void countRollback(Connection connection) throws SQLException {
    query(connection, "insert into rolled_back default values");
  }

  static void apply(Connection connection, String path, String id, String key, long number)
      throws SQLException {
    query(
        connection,
        "insert into effect (path, id, key, number) values (?, ?, ?, ?)",
        path,
        id,
        key,
        number);
  }

  /** Returns the number of effects that are outstanding. */
  static long backlog(Connection connection) throws SQLException {
    return number(
        connection, "select 2 * (select sum(number) from counter) - (select count(*) from effect)");
  }

  static long unfinishedSagas(Connection connection) throws SQLException {
    return number(
        connection,
        "select count(*) from (select id from saga"
            + " except select id from step where what <> 'reserved') unfinished");
  }

  static String totals(Connection connection) throws SQLException {
    return "%d events, %d rollbacks; sagas by answer to their signal: %s"
        .formatted(
            number(connection, "select count(*) from placed"),
            number(connection, "select count(*) from rolled_back"),
            query(
                connection,
                "select coalesce(answer, 'none') || '=' || count(*) from saga"
                    + " group by answer order by answer"));
  }

  static List<String> violations(Connection connection) throws SQLException {
    List<String> found = new ArrayList<>();
    for (Map.Entry<String, String> check : VIOLATIONS.entrySet()) {
      query(connection, check.getValue() + " limit 10")
          .forEach(example -> found.add(check.getKey() + ": " + example));
    }
    return found;
  }

  static long number(Connection connection, String sql, Object... values) throws SQLException {
    return Long.parseLong(query(connection, sql, values).getFirst());
  }

  /** Runs a statement, and returns the first column of its result, if it has one. */
  static List<String> query(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int index = 0; index < values.length; index++) {
        statement.setObject(index + 1, values[index]);
      }
      List<String> column = new ArrayList<>();
      if (statement.execute()) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            column.add(rows.getString(1));
          }
        }
      }
      return column;
    }
  }
}
