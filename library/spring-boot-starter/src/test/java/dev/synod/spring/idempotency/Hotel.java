package dev.synod.spring.idempotency;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.spring.Applications;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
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
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** The parts of a small application on PostgreSQL. */
final class Hotel {

  private Hotel() {}

  @Entity(name = "guest")
  public static class Guest {
    @Id public String id;
    public int nights;
    @Version public Long version;
  }

  static HikariDataSource newDatabase() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(PostgresServer.durable().newDatabase().url());
    pool.setMinimumIdle(1);
    new JdbcTemplate(pool)
        .execute(
            "create table booking (room text);"
                + " create table guest (id text primary key, nights int, version bigint)");
    return pool;
  }

  static int bookings(DataSource database, String room) {
    return new JdbcTemplate(database)
        .queryForObject("select count(*) from booking where room = ?", Integer.class, room);
  }

  /** Starts an application without a web server. */
  static AnnotationConfigApplicationContext start(Class<?>... parts) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.register(parts);
    context.register(
        Configurations.getClasses(AutoConfigurations.of(Applications.configurationsAnd())));
    context.refresh();
    return context;
  }

  @Configuration(proxyBeanMethods = false)
  static class Database {

    @Bean
    HikariDataSource dataSource() {
      return newDatabase();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement(proxyTargetClass = true)
  @Import(Desk.class)
  static class Jdbc {

    @Bean
    PlatformTransactionManager transactionManager(DataSource database) {
      return new JdbcTransactionManager(database);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement(proxyTargetClass = true)
  @Import({Desk.class, Guests.class})
  static class Jpa {

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
      LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Guest.class.getName()));
      return factory;
    }

    @Bean
    PlatformTransactionManager transactionManager(EntityManagerFactory factory) {
      return new JpaTransactionManager(factory);
    }
  }

  /** A service on JDBC. */
  static class Desk {

    private final JdbcTemplate jdbc;

    Desk(DataSource database) {
      jdbc = new JdbcTemplate(database);
    }

    public void book(String room) {
      jdbc.update("insert into booking values (?)", room);
    }

    public String level() {
      return jdbc.queryForObject("show transaction_isolation", String.class);
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public String bookIfFree(String room, Runnable afterCheck) {
      int booked =
          jdbc.queryForObject("select count(*) from booking where room = ?", Integer.class, room);
      afterCheck.run();
      if (booked == 0) {
        book(room);
      }
      return (booked == 0 ? "booked " : "taken ") + level();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void bookSeparately(String room) {
      book(room);
    }

    @Transactional
    public void markRollbackOnly() {
      TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }

    /** Fails as the loser of a conflict does, in the statement or at the commit. */
    public void failToSerialize(boolean atCommit) {
      if (atCommit) {
        jdbc.execute(
            """
            create function pg_temp.lose() returns trigger language plpgsql
              as $$ begin raise serialization_failure; end $$;
            create temporary table doomed (id int);
            create constraint trigger lose after insert on doomed initially deferred
              for each row execute function pg_temp.lose();
            insert into doomed values (1)\
            """);
      } else {
        jdbc.execute("do $$ begin raise serialization_failure; end $$");
      }
    }
  }

  /** A service on JPA. */
  static class Guests {

    private final EntityManager entities;

    Guests(EntityManagerFactory factory) {
      entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    @Transactional
    public void add(String id) {
      Guest guest = new Guest();
      guest.id = id;
      entities.persist(guest);
    }

    @Transactional
    public Guest extend(String id) {
      Guest guest = find(id);
      guest.nights++;
      return guest;
    }

    public Guest find(String id) {
      return entities.find(Guest.class, id);
    }
  }
}
