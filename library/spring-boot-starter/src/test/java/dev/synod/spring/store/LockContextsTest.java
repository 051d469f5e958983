package dev.synod.spring.store;

import static dev.synod.spring.store.Services.isHeld;
import static dev.synod.spring.store.Services.locked;
import static dev.synod.spring.store.Services.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Applications;
import dev.synod.testing.RequiresTool;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A lock in each kind of transaction: with JDBC and JPA on PostgreSQL, and on MariaDB. */
@RequiresTool("mariadbd")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class LockContextsTest {

  private static final Map<Stack, ConfigurableApplicationContext> STARTED =
      new EnumMap<>(Stack.class);

  private static MysqlServer mariadb;

  enum Stack {
    JDBC,
    JPA,
    MARIADB
  }

  @BeforeAll
  static void startMariadb() {
    mariadb = MysqlServer.mariadb();
  }

  @AfterAll
  static void stop() {
    STARTED.values().forEach(ConfigurableApplicationContext::close);
    mariadb.close();
  }

  private static String mariadbUrl(String name) {
    return "jdbc:mariadb://127.0.0.1:%d/%s?user=root&createDatabaseIfNotExist=true"
        .formatted(mariadb.port(), name);
  }

  private static ApplicationContext application(Stack stack) {
    ApplicationContext application = STARTED.computeIfAbsent(stack, LockContextsTest::start);
    jdbc(application).update("update counter set n = 0");
    return application;
  }

  private static ConfigurableApplicationContext start(Stack stack) {
    HikariDataSource pool =
        Services.pool(
            stack == Stack.MARIADB
                ? mariadbUrl("shop")
                : PostgresServer.durable().newDatabase().url());
    new JdbcTemplate(pool).execute("create table counter as select 0 as n");
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.registerBean(HikariDataSource.class, () -> pool);
    context.registerBean(
        PlatformTransactionManager.class,
        () -> stack == Stack.JPA ? jpa(pool) : new JdbcTransactionManager(pool));
    context.register(
        Configurations.getClasses(AutoConfigurations.of(Applications.configurationsAnd())));
    context.refresh();
    return context;
  }

  private static PlatformTransactionManager jpa(DataSource pool) {
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(pool);
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setManagedTypes(PersistenceManagedTypes.of());
    factory.afterPropertiesSet();
    return new JpaTransactionManager(factory.getObject());
  }

  private static JdbcTemplate jdbc(ApplicationContext application) {
    return new JdbcTemplate(application.getBean(DataSource.class));
  }

  private static int count(ApplicationContext application) {
    return jdbc(application).queryForObject("select n from counter", Integer.class);
  }

  private static void increment(ApplicationContext application) {
    locked(
        application,
        "counter",
        () -> jdbc(application).update("update counter set n = ?", count(application) + 1));
  }

  private static TransactionTemplate at(Isolation isolation, ApplicationContext application) {
    TransactionTemplate transaction = transaction(application);
    transaction.setIsolationLevel(isolation.value());
    return transaction;
  }

  private static void inAnotherThread(Runnable work) {
    CompletableFuture.runAsync(work, task -> Thread.ofPlatform().start(task)).join();
  }

  @ParameterizedTest
  @EnumSource
  void noUpdateIsLostWithoutATransactionOrAtAnyIsolationLevel(Stack stack) {
    ApplicationContext application = application(stack);
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int round = 0; round < 3; round++) {
        threads.execute(() -> increment(application));
        for (Isolation isolation : Isolation.values()) {
          threads.execute(
              () -> at(isolation, application).executeWithoutResult(t -> increment(application)));
        }
      }
    }
    assertThat(count(application)).isEqualTo(3 * (1 + Isolation.values().length));
  }

  @ParameterizedTest
  @EnumSource
  void aSnapshotThatMissesThePreviousHolderIsRolledBack(Stack stack) {
    ApplicationContext application = application(stack);
    JdbcTemplate jdbc = jdbc(application);
    jdbc.execute("create table booking (room int)");
    Runnable bookIfFree =
        () -> {
          if (jdbc.queryForList("select * from booking").isEmpty()) {
            jdbc.update("insert into booking values (1)");
          }
        };
    // MariaDB reads current rows at SERIALIZABLE, so it has no such snapshot.
    for (Isolation isolation :
        stack == Stack.MARIADB
            ? List.of(Isolation.DEFAULT, Isolation.REPEATABLE_READ)
            : List.of(Isolation.REPEATABLE_READ, Isolation.SERIALIZABLE)) {
      jdbc.update("delete from booking");
      assertThatThrownBy(() ->
              at(isolation, application)
                  .executeWithoutResult(status -> {
                    count(application);
                    inAnotherThread(() -> locked(application, "room", bookIfFree));
                    locked(application, "room", bookIfFree);
                  }))
          .isInstanceOf(CannotAcquireLockException.class)
          .hasMessageContaining("Another client held 'lock/room'");
      assertThat(jdbc.queryForList("select * from booking")).hasSize(1);
      assertThat(isHeld(application, "room")).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anOlderSnapshotCommitsIfNobodyHeldTheLockMeanwhile(Stack stack) {
    ApplicationContext application = application(stack);
    for (Isolation isolation : Isolation.values()) {
      at(isolation, application)
          .executeWithoutResult(status -> {
            count(application);
            increment(application);
          });
    }
    assertThat(count(application)).isEqualTo(Isolation.values().length);
  }

  @ParameterizedTest
  @EnumSource
  void aLockEndsWithItsOwnTransactionAlsoAfterARollback(Stack stack) {
    ApplicationContext application = application(stack);
    TransactionTemplate separate = transaction(application);
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    transaction(application)
        .executeWithoutResult(outer -> {
          separate.executeWithoutResult(inner -> increment(application));
          assertThat(isHeld(application, "counter")).isFalse();
          increment(application);
          assertThat(isHeld(application, "counter")).isTrue();
          outer.setRollbackOnly();
        });
    assertThat(isHeld(application, "counter")).isFalse();
    assertThat(count(application)).isOne();
  }

  @ParameterizedTest
  @EnumSource
  void aLockInAnotherThreadIsIndependentOfTheCallersTransaction(Stack stack) {
    ApplicationContext application = application(stack);
    transaction(application)
        .executeWithoutResult(status -> {
          inAnotherThread(() -> increment(application));
          assertThat(isHeld(application, "counter")).isFalse();
          status.setRollbackOnly();
        });
    assertThat(count(application)).isOne();
  }

  /** These are the callbacks in which Spring runs a {@code @TransactionalEventListener}. */
  @ParameterizedTest
  @EnumSource
  void aLockInAListenerOfTheTransactionIsReleased(Stack stack) {
    ApplicationContext application = application(stack);
    TransactionSynchronization listener =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            increment(application);
          }

          @Override
          public void afterCommit() {
            locked(application, "committed", () -> {});
          }

          @Override
          public void afterCompletion(int status) {
            locked(application, "completed", () -> {});
          }
        };
    transaction(application)
        .executeWithoutResult(
            t -> TransactionSynchronizationManager.registerSynchronization(listener));
    assertThat(count(application)).isOne();
    for (String resource : List.of("counter", "committed", "completed")) {
      assertThat(application.getBean(CoordinationStore.class).read("lock/" + resource))
          .hasValueSatisfying(entry -> assertThat(entry.released()).isTrue());
    }
  }

  @Test
  void aRouterToOneMariadbDatabaseHasNoTenants() {
    DataSource one = new DriverManagerDataSource(mariadbUrl("one"));
    DataSource same = new DriverManagerDataSource(mariadbUrl("one"));
    DataSource other = new DriverManagerDataSource(mariadbUrl("other"));
    assertThat(DataSourceRouting.hasTenants(Services.router(one, same))).isFalse();
    assertThat(DataSourceRouting.hasTenants(Services.router(one, other))).isTrue();
  }

  @Test
  void entriesOfMariadbAreCopiedToAnotherDatabaseOfTheServer() {
    ApplicationContextRunner service = Services.on(new DriverManagerDataSource(mariadbUrl("old")));
    service.run(old -> old.getBean(CoordinationStore.class).apply(Services.claim("saga")));
    Services.assertRefused(
        service.withPropertyValues("synod.store.schema=new"), "contains 1 entries");
    service
        .withPropertyValues("synod.store.schema=new", "synod.store.existing-entries=copy")
        .run(moved -> assertThat(moved.getBean(CoordinationStore.class).read("saga")).isPresent());
  }
}
