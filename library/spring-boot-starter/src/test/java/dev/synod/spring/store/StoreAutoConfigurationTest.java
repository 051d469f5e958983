package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreAutoConfigurationTest {

  @TempDir private Path folder;

  @Test
  @Large
  void theStoreIsInTheDatabaseOfTheApplication() {
    Applications.withDatabase()
        .run(application ->
            assertThat(application).getBean(CoordinationStore.class).isInstanceOf(H2Store.class));
  }

  @Test
  @Large
  void aDatabaseInAFileIsMadeToWriteBeforeItAnswers() {
    Applications.withDatabase()
        .withPropertyValues("spring.datasource.url=jdbc:h2:async:" + folder.resolve("shop"))
        .run(application ->
            assertThat(application.getBean(CoordinationStore.class).capabilities().durability())
                .isEqualTo(Durability.POWER_LOSS));
  }

  @Test
  @Large
  void withoutADatabaseEverythingIsInMemory() {
    Applications.bare()
        .withClassLoader(new FilteredClassLoader("org.h2", "org.postgresql", "org.mariadb"))
        .run(application ->
            assertThat(application)
                .getBean(CoordinationStore.class)
                .isInstanceOf(MemoryStore.class));
  }

  @Test
  @Large
  void theStoreMayBeInMemoryAlthoughThereIsADatabase() {
    Applications.withDatabase()
        .withPropertyValues("synod.store.url=memory:")
        .run(application ->
            assertThat(application)
                .getBean(CoordinationStore.class)
                .isInstanceOf(MemoryStore.class));
  }

  @Test
  @Large
  void aFileTakesThePlaceOfADatabase() {
    Applications.bare()
        .withPropertyValues("synod.store.file=" + folder.resolve("synod"))
        .run(application ->
            assertThat(new StoreDescription(application.getBean(CoordinationStore.class)))
                .hasToString("H2 (SINGLE_NODE, POWER_LOSS)"));
  }

  @Test
  @Large
  void whatIsOverIsForgotten() {
    Applications.withDatabase()
        .withPropertyValues("synod.store.clean-up-every=1ms")
        .run(application -> {
          CoordinationStore store = application.getBean(CoordinationStore.class);
          Duration moment = Duration.ofMillis(1);
          store.apply(Operation.claim("key", new Nonce(1, 1), Bytes.EMPTY, moment, Duration.ZERO));
          while (store.read("key").isPresent()) {
            Thread.onSpinWait();
          }
        });
  }

  @Test
  @Large
  void aServerTakesThePlaceOfTheDatabase() throws IOException {
    try (ServerSocket nobodyAnswers = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Applications.withDatabase()
          .withPropertyValues("synod.store.url=etcd://localhost:" + nobodyAnswers.getLocalPort())
          .run(application ->
              assertThat(new StoreDescription(application.getBean(CoordinationStore.class)))
                  .hasToString("Etcd (LINEARIZABLE, POWER_LOSS)"));
    }
  }

  @Test
  void anEngineWhoseModuleIsNotThereIsNamed() {
    Applications.bare()
        .withClassLoader(new FilteredClassLoader("dev.synod.stores.etcd"))
        .withPropertyValues("synod.store.url=etcd://localhost:2379")
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .isInstanceOfSatisfying(
                    StartRefusedException.class,
                    refused ->
                        assertThat(refused.action()).contains("dev.synod:synod-store-etcd")));
  }

  @Test
  @Large
  void missingTablesAreExplained() {
    Applications.withDatabase()
        .withPropertyValues("synod.store.create-schema=false")
        .run(application ->
            assertThat(application)
                .getFailure()
                .hasStackTraceContaining("Synod cannot store data in the application's database"));
  }

  @Test
  void anUnknownEngineIsRefused() {
    Applications.bare()
        .withPropertyValues("synod.store.url=cassandra://shop:secret@localhost,shop:secret@b")
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("cassandra://…@localhost,…@b"));
  }

  @Test
  void oneOfSeveralDataSourcesHasToBePrimary() {
    Applications.bare()
        .withUserConfiguration(TwoDatabases.class)
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("multiple data sources"));
  }

  @Configuration(proxyBeanMethods = false)
  static class TwoDatabases {

    @Bean
    DataSource shop() {
      return new JdbcDataSource();
    }

    @Bean
    DataSource archive() {
      return new JdbcDataSource();
    }
  }
}
