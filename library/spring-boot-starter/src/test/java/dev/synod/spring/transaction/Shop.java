package dev.synod.spring.transaction;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.spring.Applications;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** An application on PostgreSQL with one table of rows, on JDBC or on JPA. */
record Shop(AnnotationConfigApplicationContext context) implements AutoCloseable {

  /** A row of the table. */
  @Entity(name = "item")
  public static class Item {
    @Id String id;
  }

  /** Runs work under each kind of declarative transaction, with Spring's default rollback rules. */
  static class Transactions {

    @Transactional
    public <T> T required(Callable<T> work) throws Exception {
      return work.call();
    }

    @Transactional(readOnly = true)
    public <T> T readOnly(Callable<T> work) throws Exception {
      return work.call();
    }

    @Transactional(isolation = Isolation.REPEATABLE_READ)
    public <T> T repeatableRead(Callable<T> work) throws Exception {
      return work.call();
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public <T> T serializable(Callable<T> work) throws Exception {
      return work.call();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public <T> T requiresNew(Callable<T> work) throws Exception {
      return work.call();
    }

    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public <T> T notSupported(Callable<T> work) throws Exception {
      return work.call();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement(proxyTargetClass = true)
  static class Databases {

    @Bean
    @Primary
    HikariDataSource orders() {
      return pool();
    }

    @Bean
    HikariDataSource payments() {
      return pool();
    }

    private static HikariDataSource pool() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl(PostgresServer.durable().newDatabase().url());
      pool.setMinimumIdle(1);
      new JdbcTemplate(pool).execute("create table item (id text primary key)");
      return pool;
    }

    @Bean
    Transactions transactions() {
      return new Transactions();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Jdbc {

    @Bean
    PlatformTransactionManager transactionManager(DataSource database) {
      return new JdbcTransactionManager(database);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Jpa {

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
      LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Item.class.getName()));
      return factory;
    }

    @Bean
    PlatformTransactionManager transactionManager(EntityManagerFactory factory) {
      return new JpaTransactionManager(factory);
    }
  }

  static Shop start(Class<?> dataAccess) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.register(Databases.class, dataAccess);
    context.register(
        Configurations.getClasses(AutoConfigurations.of(Applications.configurationsAnd())));
    context.refresh();
    return new Shop(context);
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  Transactions in() {
    return bean(Transactions.class);
  }

  DataSource database(String name) {
    return context.getBean(name, DataSource.class);
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(database("orders"));
  }

  /** Inserts a row with the application's own kind of data access. JPA needs a transaction. */
  String insert(String id) {
    EntityManagerFactory factory =
        context.getBeanProvider(EntityManagerFactory.class).getIfAvailable();
    if (factory == null) {
      jdbc().update("insert into item values (?)", id);
    } else {
      Item item = new Item();
      item.id = id;
      SharedEntityManagerCreator.createSharedEntityManager(factory).persist(item);
    }
    return id;
  }

  List<String> rows(String database) {
    return new JdbcTemplate(database(database))
        .queryForList("select id from item order by id", String.class);
  }

  void empty() {
    jdbc().execute("delete from item; delete from synod_step; delete from synod_entry");
    new JdbcTemplate(database("payments")).execute("delete from item");
  }

  @Override
  public void close() {
    context.close();
  }
}
