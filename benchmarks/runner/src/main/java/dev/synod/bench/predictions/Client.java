package dev.synod.bench.predictions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/** One connection with its prepared statements, for one thread at a time. */
final class Client implements AutoCloseable {

  private final Database database;
  private final SplittableRandom random;
  private final Map<Call, PreparedStatement> statements = new EnumMap<>(Call.class);
  private Connection connection;
  private int timeoutMs;

  Client(Database database, long seed) throws SQLException {
    this.database = database;
    this.random = new SplittableRandom(seed);
    this.connection = database.connect();
  }

  Call next(Workload workload) {
    return workload.next(random);
  }

  /**
   * Makes a call, and returns false if the server was silent for the timeout. The driver then
   * closes the connection, so the next call pays for a new one.
   *
   * @param timeoutMs 0 for none
   */
  boolean call(Call call, int timeoutMs) throws SQLException {
    if (connection.isClosed()) {
      connection = database.connect();
      statements.clear();
      this.timeoutMs = 0;
    }
    if (timeoutMs != this.timeoutMs) {
      connection.setNetworkTimeout(Runnable::run, timeoutMs);
      this.timeoutMs = timeoutMs;
    }
    PreparedStatement statement = statements.get(call);
    if (statement == null) {
      statement = connection.prepareStatement(call.sql);
      statements.put(call, statement);
    }
    long began = System.nanoTime();
    try {
      call.run(statement, random);
      return true;
    } catch (SQLException failure) {
      boolean waited = timeoutMs > 0 && System.nanoTime() - began >= (timeoutMs - 1) * 1_000_000L;
      if (waited && failure.getCause() instanceof IOException) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
