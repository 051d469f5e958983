package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskWorkerContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Many races of producers and workers, none of which may deadlock. */
@Tag("soak")
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
class MariadbTasksSoakTest implements TaskWorkerContract {
  private final MysqlServer server;
  private TaskDatabase database;
  private String deadlockBefore;

  MariadbTasksSoakTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() throws SQLException {
    database = TaskDatabase.open(server);
    deadlockBefore = latestDeadlock();
  }

  @AfterEach
  void close() {
    database.close();
    assertThat(latestDeadlock()).isEqualTo(deadlockBefore);
  }

  private String latestDeadlock() {
    String status = server.show("show engine innodb status", "Status");
    int start = status.indexOf("LATEST DETECTED DEADLOCK");
    return start < 0 ? "" : status.substring(start, status.indexOf("\nTRANSACTIONS\n", start));
  }

  @Override
  public LongStream seeds() {
    return LongStream.rangeClosed(1, 5);
  }

  @Override
  public TaskStore store() {
    return database.store();
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(Connection.TRANSACTION_REPEATABLE_READ);
  }
}
