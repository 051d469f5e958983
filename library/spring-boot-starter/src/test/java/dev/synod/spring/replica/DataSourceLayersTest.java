package dev.synod.spring.replica;

import static dev.synod.spring.replica.TenantLayers.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import com.p6spy.engine.common.StatementInformation;
import com.p6spy.engine.event.SimpleJdbcEventListener;
import com.p6spy.engine.spy.P6DataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.ReplicatedServers;
import dev.synod.fixtures.ReplicatedServers.Engine;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.replicas.ReadReplicas;
import dev.synod.replicas.ReadRoute;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import net.ttddyy.observation.tracing.DataSourceObservationListener;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A read returns what it would on the primary, whatever the application's data source is. */
@Large
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class DataSourceLayersTest {

  private static final String OWNERS =
      "select string_agg(owner, ',' order by owner) || case when pg_is_in_recovery()"
          + " then ' on standby' else ' on primary' end from invoice";

  private static final List<String> TRACED = new CopyOnWriteArrayList<>();

  private static ReplicatedServers servers;

  /** Where an application adds a wrapper. */
  enum Place {
    BEAN_METHOD,
    BEFORE_INITIALIZATION,
    FIRST_POST_PROCESSOR,
    LAST_POST_PROCESSOR
  }

  record Wrapping(UnaryOperator<DataSource> layer, boolean isEarly) implements BeanPostProcessor {
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
      return isEarly && bean instanceof HikariDataSource pool ? layer.apply(pool) : bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return !isEarly && bean instanceof HikariDataSource pool ? layer.apply(pool) : bean;
    }
  }

  record FirstWrapping(Wrapping wrapping) implements BeanPostProcessor, PriorityOrdered {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return wrapping.postProcessAfterInitialization(bean, name);
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  private final HikariDataSource pool = connected(new HikariDataSource());

  @BeforeAll
  static void start() {
    // Spring Boot would pass the warnings of the library on to the captured log.
    SLF4JBridgeHandler.install();
    servers = ReplicatedServers.start(Engine.POSTGRESQL, 1);
    servers.execute(
        0,
        "create table sale as select unnest(array['north', 'south']) as owner",
        "create role north login",
        "create role observer in role pg_read_all_stats",
        "create view invoice as select owner from sale where owner = coalesce(case current_user"
            + " when 'north' then 'north' when 'observer' then 'north' end,"
            + " nullif(current_setting('app.tenant', true), ''), owner)",
        "grant select on invoice to public",
        "create schema north",
        "create view north.invoice as select 'north' as owner");
    servers.awaitCaughtUp(1);
  }

  @AfterAll
  static void stop() {
    servers.close();
    SLF4JBridgeHandler.uninstall();
  }

  private static HikariDataSource connected(HikariDataSource pool) {
    pool.setJdbcUrl(servers.url(0));
    pool.setMinimumIdle(0);
    pool.setMaximumPoolSize(4);
    return pool;
  }

  private static ApplicationContextRunner application(DataSource source) {
    return withStoreIn(source).withPropertyValues("synod.store.url=memory:");
  }

  private static ApplicationContextRunner withStoreIn(DataSource source) {
    return Applications.bare()
        .withPropertyValues(
            "synod.durability.accept-data-loss=true",
            "synod.replicas.urls=" + servers.url(1),
            "synod.replicas.max-lag=10m")
        .withBean("dataSource", DataSource.class, () -> source);
  }

  private ApplicationContextRunner application(UnaryOperator<DataSource> layer, Place place) {
    return switch (place) {
      case BEAN_METHOD -> application(layer.apply(pool));
      case BEFORE_INITIALIZATION ->
          application(pool).withBean(Wrapping.class, () -> new Wrapping(layer, true));
      case FIRST_POST_PROCESSOR ->
          application(pool)
              .withBean(FirstWrapping.class, () -> new FirstWrapping(new Wrapping(layer, false)));
      case LAST_POST_PROCESSOR ->
          application(pool).withBean(Wrapping.class, () -> new Wrapping(layer, false));
    };
  }

  private static String inRequest(
      ApplicationContext application,
      PlatformTransactionManager transactions,
      @Nullable String tenant,
      Supplier<String> query) {
    TransactionTemplate readOnly = new TransactionTemplate(transactions);
    readOnly.setReadOnly(true);
    Scope session = application.getBean(ReadReplicas.class).session(null, token -> {}).enter();
    TENANT.set(tenant);
    try (session) {
      return readOnly.execute(status -> query.get());
    } finally {
      TENANT.remove();
    }
  }

  private static String read(ApplicationContext application, @Nullable String tenant) {
    DataSource source = application.getBean(DataSource.class);
    return inRequest(
        application,
        new JdbcTransactionManager(source),
        tenant,
        () -> new JdbcTemplate(source).queryForObject(OWNERS, String.class));
  }

  private static void assertOnStandby(ApplicationContext application, String owners)
      throws InterruptedException {
    ReadReplicas replicas = application.getBean(ReadReplicas.class);
    Await.until(() -> replicas.isAvailable(replicas.names().getFirst()));

    assertThat(read(application, "north")).isEqualTo(owners + " on standby");
    assertThat(health(application).getDetails()).doesNotContainKey("warnings");
  }

  private static void assertReported(
      ApplicationContext application, CapturedOutput log, String reason) {
    assertThat(log).contains(reason, "To keep the replicas");
    assertThat(health(application).getStatus()).isEqualTo(Status.UP);
    assertThat(health(application).getDetails().get("warnings"))
        .asString()
        .contains(reason, "To keep the replicas");
  }

  private static Health health(ApplicationContext application) {
    return application.getBean(HealthIndicator.class).health();
  }

  /** A wrapper hides the pool from Spring, which would otherwise close it. */
  @AfterEach
  void closePool() {
    pool.close();
    TRACED.clear();
  }

  @Test
  void aSubclassOfThePoolSendsAllReadsToThePrimary(CapturedOutput log) {
    application(connected(new TenantLayers.RolePool()))
        .run(application -> {
          assertReported(application, log, TenantLayers.RolePool.class.getName());
          assertThat(read(application, "north")).isEqualTo("north on primary");
          ReadReplicas replicas = application.getBean(ReadReplicas.class);
          assertThat(replicas.isAvailable(replicas.names().getFirst())).isFalse();
        });
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void aWrapperThatSetsTheRoleAtOnceIsNamedAtStartup(Place place, CapturedOutput log) {
    application(source -> new LazyConnectionDataSourceProxy(new TenantLayers.Role(source)), place)
        .run(application -> {
          assertReported(application, log, TenantLayers.Role.class.getName());
          assertThat(read(application, "north")).isEqualTo("north on primary");
        });
  }

  @Test
  void adviceOnThePoolApplies(CapturedOutput log) {
    UnaryOperator<DataSource> advised =
        source -> {
          ProxyFactory factory = new ProxyFactory(source);
          factory.setProxyTargetClass(true);
          factory.addAdvice(
              (MethodInterceptor)
                  call -> {
                    Object result = call.proceed();
                    return result instanceof Connection own ? TenantLayers.withRole(own) : result;
                  });
          return (DataSource) factory.getProxy();
        };
    application(advised, Place.LAST_POST_PROCESSOR)
        .run(application -> {
          assertReported(application, log, TenantLayers.class.getName());
          assertThat(read(application, "north")).isEqualTo("north on primary");
        });
  }

  @Test
  void aWrapperThatSetsAVariableOnlyForTenantsIsNamedInTheFirstRequest(CapturedOutput log) {
    application(TenantLayers.Variable::new, Place.BEAN_METHOD)
        .run(application -> {
          assertThat(read(application, "north")).isEqualTo("north on primary");
          assertReported(application, log, TenantLayers.Variable.class.getName());
        });
  }

  @Test
  void aWrapperThatNeedsATenantIsReportedAsUnchecked(CapturedOutput log) {
    DataSource demanding =
        new DelegatingDataSource(pool) {
          @Override
          public Connection getConnection() throws SQLException {
            Objects.requireNonNull(TENANT.get(), "no tenant");
            return super.getConnection();
          }
        };

    application(demanding).run(application -> assertOnStandby(application, "north,south"));

    assertThat(log).contains("could not check", demanding.getClass().getName());
  }

  @Test
  void aNativeImageKeepsThePoolAsItIs() {
    DataSourceLayers layers = new DataSourceLayers(name -> true, true);

    assertThat(layers.postProcessAfterInitialization(pool, "dataSource")).isSameAs(pool);
    assertThatThrownBy(() -> layers.routedPool(pool)).hasMessageContaining("native image");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRoleThatIsSetAtTheFirstStatementAppliesOnTheReplica(boolean autoCommit) {
    pool.setAutoCommit(autoCommit);
    application(TenantLayers.RoleAtFirstStatement::new, Place.BEAN_METHOD)
        .run(application -> {
          assertOnStandby(application, "north");
          assertThat(read(application, null)).isEqualTo("north,south on standby");
        });
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void aSchemaAppliesOnTheReplicaAndNotToTheNextBorrower(Place place) {
    application(TenantLayers.Schema::new, place)
        .run(application -> {
          assertOnStandby(application, "north");
          assertThat(read(application, null)).isEqualTo("north,south on standby");
        });
  }

  static Stream<Named<UnaryOperator<DataSource>>> tracers() {
    return Stream.of(
        named(
            "datasource-proxy",
            source ->
                ProxyDataSourceBuilder.create(source)
                    .afterQuery((execution, queries) -> TRACED.add(queries.getFirst().getQuery()))
                    .build()),
        named("datasource-micrometer", source -> observed(source).build()),
        named("p6spy", DataSourceLayersTest::spied),
        named(
            "OpenTelemetry",
            source -> JdbcTelemetry.create(OpenTelemetry.noop()).wrap(spied(source))),
        named("lazy", source -> new LazyConnectionDataSourceProxy(spied(source))),
        named("transaction-aware", source -> new TransactionAwareDataSourceProxy(spied(source))));
  }

  private static ProxyDataSourceBuilder observed(DataSource source) {
    ObservationRegistry observations = ObservationRegistry.create();
    observations.observationConfig().observationHandler(context -> true);
    DataSourceObservationListener listener = new DataSourceObservationListener(observations);
    return ProxyDataSourceBuilder.create(source)
        .listener(listener)
        .methodListener(listener)
        .afterQuery((execution, queries) -> TRACED.add(queries.getFirst().getQuery()));
  }

  private static DataSource spied(DataSource source) {
    P6DataSource spy = new P6DataSource(source);
    spy.setJdbcEventListenerFactory(() ->
        new SimpleJdbcEventListener() {
          @Override
          public void onBeforeAnyExecute(StatementInformation statement) {
            TRACED.add(statement.getSql());
          }
        });
    return spy;
  }

  @ParameterizedTest
  @MethodSource("tracers")
  void aTracerInTheBeanMethodSeesTheReadOnTheReplica(UnaryOperator<DataSource> tracer) {
    application(tracer, Place.BEAN_METHOD)
        .run(application -> assertOnStandby(application, "north,south"));

    assertThat(TRACED).contains(OWNERS);
  }

  @ParameterizedTest
  @MethodSource("tracers")
  void aTracerInAPostProcessorSeesTheReadOnTheReplica(UnaryOperator<DataSource> tracer) {
    application(tracer, Place.LAST_POST_PROCESSOR)
        .run(application -> assertOnStandby(application, "north,south"));

    assertThat(TRACED).contains(OWNERS);
  }

  @Test
  void anUnknownWrapperKeepsTheReplicasOnceAPostProcessorAddsIt(CapturedOutput log) {
    UnaryOperator<DataSource> unknown = source -> observed(source).buildProxy();
    application(unknown, Place.BEAN_METHOD)
        .run(application -> {
          assertReported(application, log, "in a BeanPostProcessor");
          assertThat(read(application, null)).isEqualTo("north,south on primary");
        });

    application(connected(new HikariDataSource()))
        .withBean(Wrapping.class, () -> new Wrapping(unknown, false))
        .run(application -> assertOnStandby(application, "north,south"));
  }

  @Test
  void theStoreIsNotRoutedThroughAWrapper() {
    withStoreIn(spied(pool))
        .run(application -> {
          ReadReplicas replicas = application.getBean(ReadReplicas.class);
          Scope session = replicas.session(null, token -> {}).enter();
          try (session) {
            application.getBean(CoordinationStore.class).read("key");
          }

          assertThat(replicas.reads(ReadRoute.NO_TRANSACTION)).isZero();
        });
  }

  @Test
  void aRoutingDataSourceSendsAllReadsToThePrimary(CapturedOutput log) {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    router.setDefaultTargetDataSource(pool);
    router.setTargetDataSources(
        Map.of("north", new DriverManagerDataSource(servers.url(0) + "&currentSchema=north")));
    application(router)
        .run(application -> {
          assertReported(application, log, router.getClass().getName());
          assertThat(read(application, "north")).isEqualTo("north on primary");
        });
  }

  @Test
  void anAdapterOfCredentialsSendsAllReadsToThePrimary(CapturedOutput log) {
    UserCredentialsDataSourceAdapter adapter = new UserCredentialsDataSourceAdapter();
    PGSimpleDataSource driver = new PGSimpleDataSource();
    driver.setUrl(servers.url(0));
    adapter.setTargetDataSource(driver);
    adapter.setUsername("north");
    adapter.setPassword("");
    application(adapter)
        .run(application -> {
          assertReported(application, log, PGSimpleDataSource.class.getName());
          assertThat(read(application, null)).isEqualTo("north on primary");
        });
  }

  @Test
  void aWrapperWithAReplicaOfItsOwnIsReported(CapturedOutput log) {
    LazyConnectionDataSourceProxy split = new LazyConnectionDataSourceProxy(pool);
    split.setReadOnlyDataSource(new DriverManagerDataSource(servers.url(1)));

    application(split)
        .run(application -> assertReported(application, log, "they have no guarantee"));
  }

  static Stream<Named<Consumer<HikariDataSource>>> settingsForNorth() {
    return Stream.of(
        named("schema", pool -> pool.setSchema("north")),
        named("role", pool -> pool.setConnectionInitSql("set role observer")),
        named("variable", pool -> pool.setConnectionInitSql("set app.tenant = north")),
        named("property", pool -> pool.addDataSourceProperty("options", "-c app.tenant=north")),
        named("URL schema", pool -> pool.setJdbcUrl(servers.url(0) + "&currentSchema=north")),
        named(
            "URL options",
            pool -> pool.setJdbcUrl(servers.url(0) + "&options=-c%20app.tenant=north")));
  }

  /** Without auto-commit, HikariCP leaves the settings of a new connection uncommitted. */
  @ParameterizedTest
  @MethodSource("settingsForNorth")
  void theSettingsOfThePoolApplyOnTheReplica(Consumer<HikariDataSource> setting) {
    setting.accept(pool);
    pool.setAutoCommit(false);
    application(pool)
        .run(application -> {
          for (int read = 0; read < 3; read++) {
            assertOnStandby(application, "north");
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"connectionInitSql", "dataSourceClassName", "options"})
  void aSettingThatCannotApplyOnTheReplicaIsNamed(String setting, CapturedOutput log) {
    String replica = servers.url(1);
    switch (setting) {
      case "connectionInitSql" -> pool.setConnectionInitSql("create temporary table t (i int)");
      case "options" -> replica += "&options=-c%20app.tenant=north";
      default -> pool.setDataSource(new DriverManagerDataSource(servers.url(0)));
    }
    application(pool)
        .withPropertyValues("synod.replicas.urls=" + replica)
        .run(application -> {
          assertReported(application, log, setting);
          assertThat(read(application, null)).isEqualTo("north,south on primary");
        });
  }

  /** Sets the tenant's schema, and does not reset it. */
  @SuppressWarnings("serial") // Hibernate's services are serializable only by declaration.
  static final class SchemaPerTenant
      extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>
      implements CurrentTenantIdentifierResolver<String> {

    private final DataSource source;

    SchemaPerTenant(DataSource source) {
      this.source = source;
    }

    @Override
    protected DataSource selectAnyDataSource() {
      return source;
    }

    @Override
    protected DataSource selectDataSource(String tenant) {
      return source;
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
      Connection connection = source.getConnection();
      connection.setSchema(tenant);
      return connection;
    }

    @Override
    public String resolveCurrentTenantIdentifier() {
      return "north";
    }

    @Override
    public boolean validateExistingCurrentSessions() {
      return false;
    }
  }

  @Test
  void hibernateSelectsATenantsSchemaOnTheReplica() {
    application(pool)
        .run(application -> {
          assertOnStandby(application, "north,south");
          SchemaPerTenant tenants = new SchemaPerTenant(application.getBean(DataSource.class));
          var factory = new LocalContainerEntityManagerFactoryBean();
          factory.setDataSource(tenants.source);
          factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
          factory.setManagedTypes(PersistenceManagedTypes.of());
          factory.setJpaPropertyMap(
              Map.of(
                  MultiTenancySettings.MULTI_TENANT_CONNECTION_PROVIDER, tenants,
                  MultiTenancySettings.MULTI_TENANT_IDENTIFIER_RESOLVER, tenants));
          factory.afterPropertiesSet();
          EntityManager entities =
              SharedEntityManagerCreator.createSharedEntityManager(factory.getObject());

          assertThat(
                  inRequest(
                      application,
                      new JpaTransactionManager(factory.getObject()),
                      null,
                      () -> (String) entities.createNativeQuery(OWNERS).getSingleResult()))
              .isEqualTo("north on standby");
          assertOnStandby(application, "north,south");
          factory.destroy();
        });
  }
}
