package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What the guides state about reads from a replica that lags. */
@Large
class ReplicaFactsTest extends LibraryFacts {

  @BeforeEach
  void lag() {
    STANDBY.catchUpAndPause();
  }

  private boolean onReplica() {
    return jdbc.queryForObject("select pg_is_in_recovery()", Boolean.class);
  }

  @Test
  void readYourWrites(@Autowired Signups faulty) {
    Signups repaired = bean(Signups.Repaired.class);
    assertThat(faulty.open("bob")).isEmpty();
    assertThat(repaired.open("eve")).isPresent();
  }

  @Test
  void checkThenAct(@Autowired Signups faulty) {
    faulty.subscribe("ann");
    faulty.subscribe("ann");
    assertThat(number("select count(*) from subscriber")).isEqualTo(2);

    other.update("delete from subscriber");
    other.update("create unique index subscriber_email on subscriber (email)");
    Signups repaired = bean(Signups.Repaired.class);
    repaired.subscribe("ann");
    repaired.subscribe("ann");
    assertThat(number("select count(*) from subscriber")).isEqualTo(1);
  }

  @Test
  void theOutermostTransactionDecidesTheRoute() {
    Nesting nesting = bean(Nesting.class);
    assertThat(onReplica()).isFalse();
    assertThat(nesting.readOnly(this::onReplica)).isTrue();
    inTransaction(() -> assertThat(nesting.readOnly(this::onReplica)).isFalse());
    assertThatThrownBy(() ->
            nesting.readOnly(
                () -> transactions.execute(status -> jdbc.update("delete from wallet"))))
        .hasStackTraceContaining("read-only transaction");
    assertThatThrownBy(() -> nesting.readOnly(() -> wallets.findLockedByCustomer("ann")))
        .hasStackTraceContaining("read-only transaction");
  }

  @Test
  void aChangeToAnEntityInAReadOnlyTransactionIsDroppedSilently() {
    bean(Nesting.class)
        .readOnly(() -> {
          Wallet wallet = wallets.findById("ann").orElseThrow();
          wallet.withdraw(30);
          return wallets.save(wallet);
        });
    assertThat(number("select balance from wallet")).isEqualTo(100);
  }

  @Test
  void aNewTransactionInsideAReadOnlyOneWritesToThePrimary() {
    Nesting nesting = bean(Nesting.class);
    nesting.readOnly(() -> {
      assertThat(onReplica()).isTrue();
      nesting.separately(() -> wallets.findLockedByCustomer("ann").orElseThrow().withdraw(30));
      return null;
    });
    assertThat(number("select balance from wallet")).isEqualTo(70);
  }

  @Test
  void inheritedRepositoryMethodsReadTheReplicaAndDeclaredOnesThePrimary() {
    customers.save(new Customer("ann"));
    assertThat(customers.findAll()).isEmpty();
    assertThat(customers.count()).isZero();
    assertThat(customers.existsByEmail("ann")).isTrue();
  }

  @Test
  void anEntityManagerThatStaysOpenKeepsItsFirstConnection(
      @Autowired EntityManagerFactory factory) {
    // This is what spring.jpa.open-in-view does for the duration of a web request.
    try (EntityManager open = factory.createEntityManager()) {
      TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(open));
      wallets.findById("ann");
      assertThatThrownBy(() -> customers.save(new Customer("ann")))
          .hasStackTraceContaining("read-only transaction");
    } finally {
      TransactionSynchronizationManager.unbindResource(factory);
    }
  }

  @Test
  void withoutAnOpenEntityManagerEachTransactionIsRouted() {
    wallets.findById("ann");
    customers.save(new Customer("ann"));
    assertThat(number("select count(*) from customer")).isEqualTo(1);
  }

  @Test
  void aCacheThatIsFilledFromThePrimaryIsCurrent(@Autowired Catalog catalog) {
    other.update("insert into product values ('boot', 'red', 0)");
    STANDBY.catchUpAndPause();
    catalog.describe("boot", "blue");
    inTransaction(() -> catalog.description("boot"));
    assertThat(bean(Nesting.class).readOnly(() -> catalog.description("boot"))).isEqualTo("blue");
  }

  @Test
  void aCacheKeepsWhatItLoadedFromTheReplica(@Autowired Catalog catalog) {
    other.update("insert into product values ('belt', 'red', 0)");
    STANDBY.catchUpAndPause();
    catalog.describe("belt", "blue");
    bean(Nesting.class).readOnly(() -> catalog.description("belt"));
    STANDBY.catchUpAndPause();
    assertThat(catalog.description("belt")).isEqualTo("red");
  }

  @Test
  void routingByTheReadOnlyFlagNeedsALazyProxy(
      @Qualifier("primary") DataSource primary, @Qualifier("replica") DataSource replica) {
    var routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
          }
        };
    routing.setTargetDataSources(Map.of(false, primary, true, replica));
    routing.afterPropertiesSet();
    assertThat(readsReplica(routing)).isFalse();
    assertThat(readsReplica(new LazyConnectionDataSourceProxy(routing))).isTrue();
  }

  private boolean readsReplica(DataSource source) {
    var readOnly = new TransactionTemplate(new JdbcTransactionManager(source));
    readOnly.setReadOnly(true);
    return readOnly.execute(status ->
        new JdbcTemplate(source).queryForObject("select pg_is_in_recovery()", Boolean.class));
  }
}
