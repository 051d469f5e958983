package dev.synod.junit.simulation.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.junit.Simulation;
import java.nio.file.Path;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class StoppedJvmTest {
  private static final String DEFAULTS =
      "select column_default from information_schema.columns where table_name = 'item' order by"
          + " column_name";

  /** Deletes the rows in a run that never ends. */
  public static void main(String[] arguments) {
    DataSource pool = Servers.pool(arguments[0], 1);
    Simulation.seeds(1)
        .withSteps(Long.MAX_VALUE)
        .run(run -> {
          DataSource database = run.jdbc(pool);
          Jdbc.update(database, "delete from item");
          System.out.println("deleted");
          while (true) {
            Jdbc.column(database, "select 1");
          }
        });
  }

  private static HikariDataSource stopped(String name, Consumer<ProcessHandle> stop)
      throws Exception {
    String url = Servers.postgres(name);
    HikariDataSource pool = Servers.pool(url, 1);
    Jdbc.script(
        pool,
        "create table item (a timestamptz default now(), b timestamptz default now())",
        "insert into item default values");
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StoppedJvmTest.class.getName(),
                url)
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(jvm.inputReader().lines().anyMatch("deleted"::equals)).isTrue();
      stop.accept(jvm.toHandle());
      jvm.waitFor();
    } finally {
      jvm.destroyForcibly();
    }
    return pool;
  }

  @Test
  void aTerminatedJvmRestoresTheDataAndTheSchema() throws Exception {
    try (HikariDataSource pool = stopped("terminated", ProcessHandle::destroy)) {
      assertThat(Jdbc.number(pool, "select count(*) from item")).isOne();
      assertThat(Jdbc.column(pool, DEFAULTS)).containsExactly("now()", "now()");
    }
  }

  @Test
  void theRepairAfterAKillKeepsLaterMigrations() throws Exception {
    try (HikariDataSource pool = stopped("killed_jvm", ProcessHandle::destroyForcibly)) {
      Jdbc.script(
          pool,
          "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname ="
              + " current_database() and pid <> pg_backend_pid()",
          "alter table item alter b set default clock_timestamp()");
      Simulation.seeds(1).explore(run -> Jdbc.column(run.jdbc(pool), "select 1"));
      assertThat(Jdbc.column(pool, DEFAULTS)).containsExactly("now()", "clock_timestamp()");
    }
  }
}
