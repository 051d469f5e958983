package dev.synod.stores.mariadb;

import dev.synod.patterns.conformance.TaskHandlerContract;
import dev.synod.patterns.conformance.TaskPollContract;
import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.stores.mariadb.MariadbServer#ofEachDistribution")
class MariadbTasksTest implements TaskStoreContract, TaskPollContract, TaskHandlerContract {
  private final MariadbServer server;
  private TaskDatabase database;

  MariadbTasksTest(MariadbServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() throws SQLException {
    database = TaskDatabase.open(server);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  public TaskStore store() {
    return database.store();
  }

  @Override
  public TaskStore storeOver(UnaryOperator<DataSource> wrapper) {
    return MariadbTasks.over(wrapper.apply(database.pool()));
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(Connection.TRANSACTION_READ_COMMITTED);
  }
}
