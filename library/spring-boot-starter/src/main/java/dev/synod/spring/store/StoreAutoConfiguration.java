package dev.synod.spring.store;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.StartRefusedException;
import dev.synod.stores.h2.H2Store;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** The store, and leases over it, which all patterns are made from. */
@AutoConfiguration(
    afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@EnableConfigurationProperties(StoreProperties.class)
public final class StoreAutoConfiguration {

  private static final Logger LOG = LoggerFactory.getLogger(StoreAutoConfiguration.class);
  private static final String IN_DATABASE = "synodTransactionalStore";
  private static final String CONNECTIONS = "synodStoreConnections";
  private static final String TRANSACTIONS =
      "org.springframework.transaction.support.TransactionSynchronizationManager";

  @Bean(destroyMethod = "close")
  @ConditionalOnMissingBean
  @DependsOnDatabaseInitialization
  CoordinationStore synodStore(
      StoreProperties properties,
      ObjectProvider<TransactionalStore> inDatabase,
      ObjectProvider<DataSource> databases,
      Environment environment) {
    CoordinationStore store = open(properties, inDatabase, databases, environment);
    tell(new StoreDescription(store));
    return store;
  }

  private static void tell(StoreDescription store) {
    LOG.info("Synod keeps locks, requests and sagas in {}", store);
    if (store.endsWithProcess()) {
      LOG.warn("It is in the memory of this process: other instances do not see it");
    } else if (!Purpose.CORRECTNESS.accepts(store.store().capabilities())) {
      LOG.warn("It may lose its last writes when it fails: then a request may count twice");
    }
  }

  private static CoordinationStore open(
      StoreProperties properties,
      ObjectProvider<TransactionalStore> inDatabase,
      ObjectProvider<DataSource> databases,
      Environment environment) {
    String url = properties.url();
    if (url != null) {
      String application = environment.getProperty("spring.application.name", "synod");
      String namespace = Objects.requireNonNullElse(properties.namespace(), application);
      ServerStore server =
          new ServerStore(url, namespace, properties.timeout(), properties.createSchema());
      return openOrExplain(ServerStore.withoutPassword(url), server::open);
    }
    Path file = properties.file();
    if (file != null) {
      return openOrExplain(file.toString(), () -> H2Store.open(file, Durability.POWER_LOSS));
    }
    DataSource database = databases.getIfUnique();
    if (database != null) {
      return inDatabase.getIfAvailable(() -> open(database, properties)).store();
    }
    if (databases.stream().findAny().isEmpty()) {
      return new MemoryStore(InstantSource.system());
    }
    throw new StartRefusedException(
        "There are several data sources, and none is primary.",
        "Mark the one that is to hold the tables of Synod with @Primary, or define a bean of type"
            + " CoordinationStore over it.",
        null);
  }

  private static CoordinationStore openOrExplain(String where, Supplier<CoordinationStore> open) {
    try {
      return open.get();
    } catch (StoreException | IllegalArgumentException failure) {
      throw new StartRefusedException(
          "Synod cannot store data in %s: %s".formatted(where, failure.getMessage()),
          "Start the server, or change what is said above. If the application may not create"
              + " tables, let a migration do so, by the schema.sql or createSchema of its store,"
              + " and set synod.store.create-schema=false.",
          failure);
    }
  }

  /**
   * Created only if it is injected, since it may create tables, and only after migrations, since
   * some tools refuse a database that already has tables.
   */
  @Bean(IN_DATABASE)
  @Lazy
  @ConditionalOnSingleCandidate(DataSource.class)
  @DependsOnDatabaseInitialization
  TransactionalStore synodTransactionalStore(
      StoreConnections connections, StoreProperties properties) {
    return open(connections.source(), properties);
  }

  @Bean(CONNECTIONS)
  @Lazy
  @ConditionalOnSingleCandidate(DataSource.class)
  StoreConnections synodStoreConnections(DataSource database, StoreProperties properties)
      throws SQLException {
    return StoreConnections.of(database, properties.timeout());
  }

  private static TransactionalStore open(DataSource database, StoreProperties properties) {
    return new TransactionalStore(
        openOrExplain("the application's database", new DatabaseStore(database, properties)::open));
  }

  @Bean
  HeldLocks synodHoldings(CoordinationStore store) {
    return new HeldLocks(store);
  }

  @Bean
  @ConditionalOnMissingBean
  Leases synodLeases(
      CoordinationStore store,
      ObjectProvider<Observer> observers,
      ConfigurableListableBeanFactory beans) {
    Observers all = new Observers(observers.orderedStream().toList());
    return new Leases(store, host(store, beans), all, LeaseOptions.USUAL);
  }

  private static Host host(CoordinationStore store, ConfigurableListableBeanFactory beans) {
    if (!ClassUtils.isPresent(TRANSACTIONS, null)) {
      return new JvmHost();
    }
    TransactionLimit places =
        beans.getSingleton(IN_DATABASE) instanceof TransactionalStore(CoordinationStore shared)
                && shared.equals(store)
                && beans.getSingleton(CONNECTIONS) instanceof StoreConnections connections
            ? connections.places()
            : TransactionLimit.unlimited();
    return new JvmHost(() -> ApplicationTransaction.current(places));
  }

  @Bean
  CleanUp synodCleanUp(
      Leases leases, StoreProperties properties, ConfigurableListableBeanFactory beans) {
    return new CleanUp(
        leases,
        () -> Optional.ofNullable((TransactionalStore) beans.getSingleton(IN_DATABASE)),
        properties.cleanUpEvery());
  }
}
