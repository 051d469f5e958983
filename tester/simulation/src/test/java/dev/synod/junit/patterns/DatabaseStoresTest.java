package dev.synod.junit.patterns;

import static dev.synod.junit.patterns.Fakes.assertFound;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.junit.Coverage;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.simulation.database.Servers;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Synod's patterns on its real database stores, through {@code run.jdbc}. */
@Large
class DatabaseStoresTest {

  private static final Simulation SOME = Simulation.seeds(5);
  private static final Map<Engine, HikariDataSource> POOLS = new EnumMap<>(Engine.class);

  enum Engine {
    POSTGRESQL,
    H2;

    CoordinationStore store(SimulatedRun run) {
      DataSource database = run.jdbc(POOLS.get(this));
      return this == H2
          ? H2Store.over(database, Durability.POWER_LOSS)
          : PostgresStore.over(database, PostgresOptions.DEFAULT.withNotifications());
    }

    TaskStore tasks(SimulatedRun run) {
      DataSource database = run.jdbc(POOLS.get(this));
      return this == H2 ? H2Tasks.over(database) : PostgresTasks.over(database);
    }
  }

  @BeforeAll
  static void createSchemas(@TempDir Path directory) {
    DataSource postgres = open(Engine.POSTGRESQL, Servers.postgres("patterns"));
    PostgresSchema.create(postgres);
    PostgresTaskSchema.create(postgres);
    Path file = directory.resolve("shop");
    H2Store.open(file, Durability.PROCESS_CRASH).close(); // creates the tables
    H2Tasks.createSchema(open(Engine.H2, "jdbc:h2:async:" + file + ";WRITE_DELAY=0;USER=synod"));
  }

  private static DataSource open(Engine engine, String url) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(1);
    POOLS.put(engine, pool);
    return pool;
  }

  @AfterAll
  static void closePools() {
    POOLS.values().forEach(HikariDataSource::close);
  }

  @Integration
  @ParameterizedTest
  @EnumSource
  void leaseThatEndsDuringAPauseLosesAnUpdateUnlessTheWriteIsFenced(Engine engine) {
    Simulation calm = Simulation.seeds(2).withFaults();
    Duration pause = Duration.ofSeconds(4);

    calm.run(run -> Workloads.increment(run, () -> engine.store(run), true, pause));
    assertThatThrownBy(
            () -> calm.run(run -> Workloads.increment(run, () -> engine.store(run), false, pause)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("lost update");
  }

  @ParameterizedTest
  @EnumSource
  void sagaSurvivesCrashes(Engine engine) {
    Coverage coverage =
        SOME.withFaults(Fault.CRASH)
            .explore(run -> Workloads.checkout(run, () -> engine.store(run), true));

    assertThat(coverage.faults()).containsKey(Fault.CRASH);
  }

  @Integration
  @ParameterizedTest
  @EnumSource
  void committedTaskRuns(Engine engine) {
    Coverage coverage =
        Simulation.seeds(2).explore(run -> Workloads.mail(run, () -> engine.tasks(run), true));

    assertThat(coverage.caveats().toString().contains("LISTEN")).isEqualTo(engine != Engine.H2);
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource
  void unsafeVersionsAreFoundWithDefaultSettings(Engine engine) {
    // The pause has to fall between two calls, and competes with all statements of the store.
    Simulation many = Simulation.seeds(3_000);
    assertThatThrownBy(
            () -> many.run(run -> Workloads.increment(run, () -> engine.store(run), false)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("lost update");
    assertFound(run -> Workloads.checkout(run, () -> engine.store(run), false))
        .contains("all or nothing");
    assertFound(run -> Workloads.mail(run, () -> engine.tasks(run), false)).contains("mails sent");
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource
  void safeVersionsPassUnderAllFaults(Engine engine) {
    Simulation many = Simulation.seeds(100);

    many.run(run -> Workloads.increment(run, () -> engine.store(run), true));
    many.run(run -> Workloads.checkout(run, () -> engine.store(run), true));
    many.run(run -> Workloads.mail(run, () -> engine.tasks(run), true));
  }

  @Test
  void storeThatBypassesTheSimulationIsAnError() {
    CoordinationStore store = H2Store.over(POOLS.get(Engine.H2), Durability.POWER_LOSS);

    assertThatThrownBy(() -> SOME.run(run -> DistributedLock.over(store).run("key", () -> {})))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("H2Store is not simulated");
  }

  @Test
  void taskStoreThatBypassesTheSimulationIsAnError() {
    TaskStore store = H2Tasks.over(POOLS.get(Engine.H2));

    assertThatThrownBy(() ->
            SOME.run(run -> {
              TaskQueues.over(store).of("mail", Workloads.Order.class, (order, task) -> {});
              run.sleep(Duration.ofSeconds(5));
            }))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("H2Tasks is not simulated");
  }
}
