package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.stores.jdbc.OptionalScript;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.logging.Logger;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application with a Flyway bean. */
class OptionalUpgradeTest {

  @TempDir Path scripts;

  /** The upgrade fails at a column that exists. The application's callback runs after it. */
  private ApplicationContextRunner withCallback(String sql) throws IOException {
    Files.writeString(scripts.resolve("R__t.sql"), "alter table synod_task add lane int;");
    Files.writeString(scripts.resolve("afterMigrate__t.sql"), sql);
    Flyway flyway =
        Flyway.configure()
            .dataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "")
            .locations("classpath:db/synod/tasks/h2", "filesystem:" + scripts)
            .load();
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(StoreAutoConfiguration.class, TaskAutoConfiguration.class))
        .withBean(CoordinationStore.class, () -> new MemoryStore(InstantSource.system()))
        .withBean(Flyway.class, () -> flyway, bean -> bean.setInitMethodName("migrate"));
  }

  @Test
  void aFailedUpgradeIsAWarning() throws IOException {
    List<String> warnings = new ArrayList<>();
    Logger logger = Logger.getLogger(OptionalScript.class.getPackageName());
    logger.setFilter(entry -> warnings.add(entry.getMessage()));
    try {
      withCallback("select 1;").run(application -> assertThat(application).hasNotFailed());
    } finally {
      logger.setFilter(null);
    }

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(
            "run db/synod/tasks/h2/afterMigrate__synod_tasks_dispatch.sql", "Duplicate column");
  }

  @Test
  @Large
  void aLaterCallbackOfTheApplicationStillStopsTheStart() throws IOException {
    withCallback("select 1 from nowhere;")
        .run(
            application -> assertThat(application).getFailure().hasStackTraceContaining("NOWHERE"));
  }
}
