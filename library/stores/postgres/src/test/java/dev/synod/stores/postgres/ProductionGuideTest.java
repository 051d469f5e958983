package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.store.Result;
import dev.synod.testing.GuideCode;
import dev.synod.testing.Large;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class ProductionGuideTest {

  @Test
  @Large
  void aUserWithTheRightsOfTheGuideCanUseTheStore() throws IOException {
    try (PostgresServer engine = StoreDatabase.start()) {
      StoreDatabase.execute(engine.dataSource(), StepGuard.DDL);
      StoreDatabase.execute(
          engine.dataSource(), GuideCode.after("## PostgreSQL", "docs/libraries/production.md"));

      PGSimpleDataSource restricted = engine.dataSource();
      restricted.setUser("orders_app");
      restricted.setPassword("change me");
      try (PostgresStore store =
          PostgresStore.over(restricted, PostgresOptions.DEFAULT.withNotifications())) {
        assertThat(store.apply(claim("key", 1))).isInstanceOf(Result.Applied.class);
        assertThat(store.cleanUp(1)).isZero();
      }
    }
  }
}
