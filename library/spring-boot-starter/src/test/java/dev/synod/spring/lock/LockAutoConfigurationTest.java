package dev.synod.spring.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.LockHandle;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class LockAutoConfigurationTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** A server that answers before it writes. */
  record Forgetful() implements CoordinationStore {

    @Override
    public Capabilities capabilities() {
      return new Capabilities(
          Replication.SINGLE_NODE, Revisions.STORE_COUNTER, Durability.MEMORY, Limits.STANDARD);
    }

    @Override
    public Result apply(Operation operation) {
      return new Result.Unknown("nobody asks");
    }

    @Override
    public Optional<Entry> read(String key) {
      return Optional.empty();
    }

    @Override
    public int cleanUp(int limit) {
      return 0;
    }

    @Override
    public void close() {}
  }

  /** What wants a lock for correctness. */
  record Stock(DistributedLock lock) {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {

    @Bean
    CoordinationStore store() {
      return new Forgetful();
    }

    @Bean
    Stock stock(DistributedLock lock) {
      return new Stock(lock);
    }
  }

  @Test
  @Large
  void whatClosesGivesItsLocksBack() {
    ApplicationContextRunner instances = Applications.withDatabase();
    instances.run(first ->
        assertThat(first.getBean(DistributedLock.class).tryAcquire("stock", MINUTE)).isPresent());
    instances.run(second -> {
      Optional<LockHandle> handle =
          second.getBean(DistributedLock.class).tryAcquire("stock", MINUTE);
      assertThat(handle).isPresent();
    });
  }

  @Test
  @Large
  void twoInstancesExcludeEachOther() {
    ApplicationContextRunner instances = Applications.withDatabase();
    instances.run(first -> {
      assertThat(first.getBean(DistributedLock.class).tryAcquire("stock", MINUTE)).isPresent();
      instances.run(second ->
          assertThat(second.getBean(DistributedLock.class).tryAcquire("stock", MINUTE)).isEmpty());
    });
  }

  @Test
  @Large
  void anEngineThatIsTooWeakMattersOnlyToWhoAsksForALock() {
    ApplicationContextRunner forgetful =
        Applications.bare().withBean(CoordinationStore.class, Forgetful::new);
    forgetful.run(application -> assertThat(application).hasNotFailed());
    forgetful.withBean(Stock.class).run(application -> assertThat(application).hasFailed());
    forgetful
        .withBean(Stock.class)
        .withPropertyValues("synod.lock.purpose=efficiency")
        .run(application -> assertThat(application).hasNotFailed());
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  @Large
  void aFailedStartSaysWhatAndWhereAndWhatToDo(CapturedOutput output) {
    SpringApplication shop = new SpringApplication(Shop.class);
    shop.setWebApplicationType(org.springframework.boot.WebApplicationType.NONE);
    org.assertj.core.api.Assertions.assertThatThrownBy(shop::run).isNotNull();
    assertThat(output)
        .contains("Forgetful (SINGLE_NODE, MEMORY) can lose acknowledged writes in a crash")
        .contains("Shop.stock(")
        .contains("synod.durability.accept-data-loss=true")
        .doesNotContain("synod.lock.purpose");
  }

  @Test
  void lockIsInjected() {
    Applications.withDatabase()
        .withBean(Reports.class)
        .run(application -> {
          Reports reports = application.getBean(Reports.class);
          assertThat(reports.write("may")).isOne();
          assertThat(reports.write("may")).isEqualTo(2);
        });
  }
}
