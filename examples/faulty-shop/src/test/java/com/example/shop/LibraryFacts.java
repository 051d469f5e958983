package com.example.shop;

import dev.synod.testing.Integration;
import jakarta.persistence.EntityManager;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The context that is shared by the tests of what the guides state about Spring, Spring Data,
 * Hibernate and MyBatis. The shop runs with a real standby, whose replay is paused. Only read-only
 * transactions reach it.
 */
@SpringBootTest(properties = "spring.kafka.listener.auto-startup=false")
@ActiveProfiles({"faulty", "replica"})
@Import(LibraryFacts.Listener.class)
@Integration
abstract class LibraryFacts {
  static final Standby STANDBY = Standby.start();
  private static final SingleConnectionDataSource OTHER =
      new SingleConnectionDataSource(Postgres.url("libraries"), true);

  /** Another request, whose statements commit at once. */
  final JdbcTemplate other = new JdbcTemplate(OTHER);

  @Autowired ApplicationContext context;
  @Autowired TransactionTemplate transactions;
  @Autowired EntityManager entities;
  @Autowired JdbcTemplate jdbc;
  @Autowired WalletRepository wallets;
  @Autowired CustomerRepository customers;

  @DynamicPropertySource
  static void database(DynamicPropertyRegistry properties) {
    Postgres.use("libraries", properties);
    properties.add("shop.replica-url", () -> STANDBY.url("libraries"));
  }

  @BeforeEach
  void reset() {
    other.execute(
        """
        create table if not exists article (id varchar primary key, stock int, version int);
        drop index if exists customer_email, subscriber_email;
        delete from wallet; delete from article; delete from customer; delete from subscriber;
        delete from product;
        insert into wallet (customer, balance) values ('ann', 100);
        insert into article values ('hat', 10, 0)\
        """);
  }

  @AfterAll
  static void disconnect() {
    OTHER.resetConnection();
  }

  void inTransaction(Runnable work) {
    transactions.executeWithoutResult(status -> work.run());
  }

  int number(String query) {
    return other.queryForObject(query, Integer.class);
  }

  <T> T bean(Class<T> type) {
    return context.getAutowireCapableBeanFactory().createBean(type);
  }

  static class Nesting {
    @Autowired JdbcTemplate jdbc;

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public String isolation() {
      return jdbc.queryForObject("show transaction_isolation", String.class);
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void separately(Runnable work) {
      work.run();
    }

    @Transactional(readOnly = true)
    public <T> T readOnly(Supplier<T> work) {
      return work.get();
    }
  }

  record Committed(Runnable work) {}

  @TestConfiguration
  static class Listener {
    Listener(KafkaListenerEndpointRegistry consumers) {
      // There is no broker, and Spring restarts a cached context when another test class needs it.
      consumers.setAlwaysStartAfterRefresh(false);
    }

    @TransactionalEventListener
    void afterCommit(Committed event) {
      event.work().run();
    }
  }
}
