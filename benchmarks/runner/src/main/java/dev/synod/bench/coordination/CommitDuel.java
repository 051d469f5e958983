package dev.synod.bench.coordination;

import com.arjuna.ats.arjuna.common.CoreEnvironmentBeanException;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.TwoPhaseCommit;
import dev.synod.patterns.store.CoordinationStore;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.XAConnection;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.xa.PGXADataSource;

/** One row in each of two databases, as one transaction: ours, and that of Narayana. */
final class CommitDuel {

  private static final String TABLE =
      "create table if not exists half (thread int not null, round bigint not null)";

  private CommitDuel() {}

  private static void insert(Connection connection, int thread, long round) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("insert into half values (%d, %d)".formatted(thread, round));
    }
  }

  static void prepare(HikariDataSource... databases) throws SQLException {
    for (HikariDataSource database : databases) {
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute(TABLE);
      }
    }
  }

  static Contender ours(CoordinationStore store, HikariDataSource one, HikariDataSource other) {
    TwoPhaseCommit commit = TwoPhaseCommit.over(store);
    JdbcParticipant first = new JdbcParticipant("one", one::getConnection);
    JdbcParticipant second = new JdbcParticipant("other", other::getConnection);
    return new Contender(
        "Two-phase commit",
        (thread, round) ->
            commit.run(transaction -> {
              insert(transaction.join(first), thread, round);
              insert(transaction.join(second), thread, round);
            }));
  }

  /** Connections that a thread reuses, as from a pool. */
  private record Enlisted(XAConnection xa, Connection connection) {

    static Enlisted in(PGSimpleDataSource database) {
      try {
        PGXADataSource source = new PGXADataSource();
        source.setUrl(database.getUrl());
        source.setUser(database.getUser());
        XAConnection xa = source.getXAConnection();
        return new Enlisted(xa, xa.getConnection());
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  /** Narayana, with its log in files that it forces. */
  static Contender narayana(Path log, PGSimpleDataSource one, PGSimpleDataSource other)
      throws CoreEnvironmentBeanException {
    arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("bench");
    arjPropertyManager.getObjectStoreEnvironmentBean().setObjectStoreDir(log.toString());
    TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
    Map<Integer, Enlisted> ones = new ConcurrentHashMap<>();
    Map<Integer, Enlisted> others = new ConcurrentHashMap<>();
    return new Contender(
        "Narayana",
        (thread, round) -> {
          Enlisted first = ones.computeIfAbsent(thread, each -> Enlisted.in(one));
          Enlisted second = others.computeIfAbsent(thread, each -> Enlisted.in(other));
          manager.begin();
          manager.getTransaction().enlistResource(first.xa().getXAResource());
          manager.getTransaction().enlistResource(second.xa().getXAResource());
          insert(first.connection(), thread, round);
          insert(second.connection(), thread, round);
          manager.commit();
        });
  }
}
