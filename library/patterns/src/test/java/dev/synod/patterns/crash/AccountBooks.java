package dev.synod.patterns.crash;

import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepRefusedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.sql.DataSource;

/**
 * The accounts of one participant, in its own database: each movement changes two of them, and is
 * written down. Nothing but {@link StepGuard} keeps one from happening twice.
 *
 * @param connections to the database
 * @param guarded whether the participant asks the guard
 * @param beforeCommit is told the number of an order whose movement is about to be committed
 */
record AccountBooks(DataSource connections, boolean guarded, Movement beforeCommit) {

  /** Something about an order. */
  interface Movement {
    /** Is told its number. */
    void of(long order);
  }

  /** What a step moves between two accounts. */
  record Step(String name, String from, String to, int amount) {}

  private static final List<String> DDL =
      List.of(
          "drop table if exists synod_step",
          "drop table if exists account",
          "drop table if exists movement",
          StepGuard.DDL,
          "create table account (name varchar(20) not null primary key, amount bigint not null)",
          "create table movement (customer_order bigint not null, step varchar(20) not null,"
              + " amount int not null)",
          "insert into account values"
              + " ('shelf', 0), ('reserved', 0), ('sent', 0),"
              + " ('customer', 0), ('shop', 0), ('points', 0)");

  /** The accounts at the beginning. */
  static final Map<String, Long> EMPTY =
      Map.of("shelf", 0L, "reserved", 0L, "sent", 0L, "customer", 0L, "shop", 0L, "points", 0L);

  /** New and empty ones. */
  static void create(DataSource connections) throws SQLException {
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : DDL) {
        statement.execute(sql);
      }
    }
  }

  /** The action of a step. */
  void move(long order, Step step) throws SQLException, StepRefusedException {
    try (Connection connection = connections.getConnection()) {
      connection.setAutoCommit(false);
      try {
        if (!guarded || StepGuard.begins(connection, order + "/" + step.name())) {
          write(connection, order, step, step.amount());
        }
        connection.commit();
      } finally {
        connection.rollback();
      }
    }
  }

  /** Its compensation. */
  void moveBack(long order, Step step) throws SQLException {
    try (Connection connection = connections.getConnection()) {
      connection.setAutoCommit(false);
      try {
        if (!guarded || StepGuard.undoes(connection, order + "/" + step.name())) {
          write(connection, order, step, -step.amount());
        }
        connection.commit();
      } finally {
        connection.rollback();
      }
    }
  }

  private void write(Connection connection, long order, Step step, int amount) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("insert into movement values (?, ?, ?)")) {
      insert.setLong(1, order);
      insert.setString(2, step.name());
      insert.setInt(3, amount);
      insert.executeUpdate();
    }
    add(connection, step.from(), -amount);
    add(connection, step.to(), amount);
    beforeCommit.of(order);
  }

  private static void add(Connection connection, String account, int amount) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement("update account set amount = amount + ? where name = ?")) {
      update.setInt(1, amount);
      update.setString(2, account);
      update.executeUpdate();
    }
  }

  /** The amounts of each step's movements, by the number of the order and the step. */
  SortedMap<Long, SortedMap<String, List<Integer>>> movements() throws SQLException {
    SortedMap<Long, SortedMap<String, List<Integer>>> movements = new TreeMap<>();
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select * from movement order by amount desc")) {
      while (rows.next()) {
        movements
            .computeIfAbsent(rows.getLong(1), order -> new TreeMap<>())
            .computeIfAbsent(rows.getString(2), step -> new ArrayList<>())
            .add(rows.getInt(3));
      }
    }
    return movements;
  }

  SortedMap<String, Long> accounts() throws SQLException {
    SortedMap<String, Long> accounts = new TreeMap<>();
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select name, amount from account")) {
      while (rows.next()) {
        accounts.put(rows.getString(1), rows.getLong(2));
      }
    }
    return accounts;
  }
}
