package dev.synod.bench.simulation;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** A Spring application with Hibernate, HikariCP and one account. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class Bank {

  static final String PORT_PROPERTY = "synod.bench.bank.port";

  @Entity(name = "account")
  static class Account {
    @Id long id = 1;
    long balance;
  }

  @Transactional
  static class Teller {
    private final EntityManager entities;

    Teller(EntityManager entities) {
      this.entities = entities;
    }

    public void reset() {
      entities.merge(new Account());
    }

    public long deposit(LockModeType lock) {
      return ++entities.find(Account.class, 1L, lock).balance;
    }

    public long balance() {
      return entities.find(Account.class, 1L).balance;
    }
  }

  @Bean
  HikariDataSource dataSource() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:postgresql://127.0.0.1:" + System.getProperty(PORT_PROPERTY) + "/postgres");
    pool.setUsername("postgres");
    return pool;
  }

  @Bean
  LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
    HibernateJpaVendorAdapter hibernate = new HibernateJpaVendorAdapter();
    hibernate.setGenerateDdl(true);
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(dataSource);
    factory.setJpaVendorAdapter(hibernate);
    factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
    return factory;
  }

  @Bean
  JpaTransactionManager transactionManager(EntityManagerFactory factory) {
    return new JpaTransactionManager(factory);
  }

  @Bean
  Teller teller(EntityManagerFactory factory) {
    return new Teller(SharedEntityManagerCreator.createSharedEntityManager(factory));
  }
}
