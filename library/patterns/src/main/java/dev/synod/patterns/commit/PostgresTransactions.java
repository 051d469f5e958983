package dev.synod.patterns.commit;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PostgreSQL: any connection to the same database can end a prepared transaction. */
record PostgresTransactions() implements PreparedTransactions {

  private static final Pattern NAME = Pattern.compile("synod:([0-9a-f]{64}):([\\w.-]{1,40})");
  private static final String UNDEFINED_OBJECT = "42704";

  /** The SQL state of a warning. Notices, such as those of triggers, have a different one. */
  private static final String WARNING = "01000";

  /**
   * A restarted primary shows commits that the synchronous standby may lack. Writing a log record
   * makes the answer wait until the standby has this record and all earlier ones.
   */
  private static final String REPLICATED =
      "case when current_setting('synchronous_standby_names') <> ''"
          + " then pg_logical_emit_message(true, 'synod', '') end as replicated";

  @Override
  public void check(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet most = statement.executeQuery("show max_prepared_transactions")) {
      most.next();
      if (most.getInt(1) == 0) {
        throw new IllegalStateException(
            "max_prepared_transactions is 0, which disables two-phase commit. Set it to at least"
                + " the number of concurrent transactions and restart PostgreSQL.");
      }
    }
  }

  @Override
  public String begin(Connection connection, TransactionId transaction, String participant)
      throws SQLException {
    connection.setAutoCommit(false);
    return "'synod:%s:%s'".formatted(transaction, participant);
  }

  /**
   * Both statements are one round trip. The first fails if the transaction has failed: to prepare
   * it would roll back without an error.
   */
  @Override
  public Vote prepare(Connection connection, String literal) throws SQLException {
    if (connection.isReadOnly()) {
      connection.commit();
      return new Vote.ReadOnly();
    }
    String sql = "select txid_current(); prepare transaction " + literal;
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      checkReplicated(statement.getWarnings());
      ResultSet number = statement.getResultSet();
      number.next();
      return new Vote.Prepared(number.getString(1));
    }
  }

  @Override
  public void endUnprepared(Connection connection, String literal, Decision decision)
      throws SQLException {
    switch (decision) {
      case COMMITTED -> {
        // After an error that the application has caught, the commit would silently roll back.
        try (Statement alive = connection.createStatement()) {
          alive.execute("select 1");
        }
        connection.clearWarnings();
        connection.commit();
        checkReplicated(connection.getWarnings());
      }
      case ROLLED_BACK -> connection.rollback();
    }
  }

  @Override
  public boolean endPrepared(Connection connection, String literal, Decision decision)
      throws SQLException {
    connection.setAutoCommit(true);
    String verb =
        switch (decision) {
          case COMMITTED -> "commit prepared ";
          case ROLLED_BACK -> "rollback prepared ";
        };
    try (Statement statement = connection.createStatement()) {
      statement.execute(verb + literal);
      checkReplicated(statement.getWarnings());
      return true;
    } catch (SQLException failure) {
      if (UNDEFINED_OBJECT.equals(failure.getSQLState())) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public List<Listed> prepared(Connection connection) throws SQLException {
    String sql =
        "select gid, (extract(epoch from clock_timestamp() - prepared) * 1000)::bigint from"
            + " pg_prepared_xacts where database = current_database() order by prepared; select "
            + REPLICATED;
    List<Listed> all = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      checkReplicated(statement.getWarnings());
      ResultSet row = statement.getResultSet();
      while (row.next()) {
        Matcher name = NAME.matcher(row.getString(1));
        if (name.matches()) {
          all.add(
              new Listed(
                  "'" + name.group() + "'",
                  TransactionId.parse(name.group(1)),
                  name.group(2),
                  Duration.ofMillis(Math.max(0, row.getLong(2)))));
        }
      }
    }
    return all;
  }

  @Override
  public Optional<Decision> outcome(Connection connection, String receipt) throws SQLException {
    try (PreparedStatement status =
        connection.prepareStatement("select txid_status(?), " + REPLICATED)) {
      status.setLong(1, Long.parseLong(receipt));
      try (ResultSet row = status.executeQuery()) {
        checkReplicated(status.getWarnings());
        row.next();
        return switch (row.getString(1)) {
          case "committed" -> Optional.of(Decision.COMMITTED);
          case "aborted" -> Optional.of(Decision.ROLLED_BACK);
          case null, default -> Optional.empty();
        };
      }
    }
  }

  /**
   * If a statement is cancelled while it waits for a synchronous standby, the server returns
   * success with a warning: its effect may exist only on the primary.
   */
  private static void checkReplicated(@Nullable SQLWarning first) throws SQLException {
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      if (WARNING.equals(warning.getSQLState())) {
        throw new SQLException("the server returned a warning: " + warning.getMessage(), WARNING);
      }
    }
  }
}
