package dev.synod.deployment.engine.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.OutboxContract;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleTopics;
import dev.synod.design.architecture.Topic.Source;
import dev.synod.fixtures.Program;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool({"mariadbd", "mariadb-install-db", "mariadb"})
class MariadbOutboxTest implements OutboxContract {

  private static final Sample DATABASE = Sample.oneServer("mariadb", "MariaDB", "11.8");
  private static final Sample.Files FILES = SampleTopics.files(DATABASE);

  @TempDir private static Path folder;
  private static MariadbServer server;

  @BeforeAll
  static void start() {
    server = new MariadbServer(folder, FILES, "mariadb");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  public Connection connect() throws SQLException {
    return server.connect();
  }

  @Override
  public String page() {
    return FILES.text("mariadb/operations.md");
  }

  /** The application's user cannot create tables. */
  @Test
  void theAdministratorsScriptCreatesTheTaskTablesOnlyForSynodsRelay()
      throws IOException, SQLException {
    assertThat(FILES.text("mariadb/store.sql")).doesNotContain("synod_task");
    Files.writeString(
        folder.resolve("store.sql"),
        SampleTopics.files(DATABASE, Source.TASK_QUEUE).text("mariadb/store.sql"));

    // The runbook loads the script again after each upgrade of Synod.
    String load = "mariadb --no-defaults --socket=socket --user=root shop < store.sql";
    Program.run(folder, List.of("sh", "-c", load + " && " + load));

    assertThat(
            server.values(
                "select count(lane) from synod_task, synod_task_control, synod_task_schedule"))
        .containsExactly("0");
    assertThat(server.values("select routine_name from information_schema.routines"))
        .contains("synod_task_poll", "synod_task_dispatch");
  }
}
