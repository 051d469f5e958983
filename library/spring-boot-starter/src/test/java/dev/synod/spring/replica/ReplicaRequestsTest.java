package dev.synod.spring.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.ReplicatedServers;
import dev.synod.fixtures.ReplicatedServers.Engine;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.replicas.ReadReplicas;
import dev.synod.spring.Await;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Two instances with Tomcat and JPA, whose only standby is paused at the value 0. */
@Large
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class ReplicaRequestsTest {

  private static final String HEADER = "Synod-Read-Token";
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final BlockingQueue<Integer> READ_IN_BACKGROUND = new LinkedBlockingQueue<>();

  private static ReplicatedServers servers;
  private static ConfigurableApplicationContext first;
  private static ConfigurableApplicationContext second;

  /** A row of the table of registers. */
  @Entity(name = "register")
  public static class Register {
    @Id int id;
    int val;
  }

  record Order(int id) {}

  static class Registers {

    private final EntityManager entities;

    Registers(EntityManagerFactory factory) {
      entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    @Transactional(readOnly = true)
    public int get() {
      return entities.find(Register.class, 0).val;
    }

    @Transactional(readOnly = true)
    public void inRead(Runnable work) {
      work.run();
    }

    @Transactional
    public int set(int value, Runnable inTransaction) {
      entities.find(Register.class, 0).val = value;
      inTransaction.run();
      return value;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Endpoints.class, Registers.class})
  static class Shop {

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
      LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(database);
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Register.class.getName()));
      return factory;
    }

    @Bean
    JpaTransactionManager transactionManager(EntityManagerFactory factory) {
      return new JpaTransactionManager(factory);
    }

    @Bean
    Tasks<String> reads(TaskQueues queues, Registers registers) {
      return queues.of(
          "reads", String.class, (text, task) -> READ_IN_BACKGROUND.add(registers.get()));
    }

    @Bean
    Sagas<Order> sagas(Leases leases, SagaOptions options, Registers registers) {
      Saga<Order> saga =
          Saga.of("reads", Order.class)
              .pivot(
                  "read",
                  (data, key) -> {
                    READ_IN_BACKGROUND.add(registers.get());
                    return data;
                  });
      return new Sagas<>(leases, options, saga, List.of());
    }
  }

  @RestController
  static class Endpoints {

    private final Registers registers;
    private final JdbcTemplate jdbc;
    private final DistributedLock lock;
    private final Tasks<String> tasks;
    private final Sagas<Order> sagas;

    Endpoints(
        JdbcTemplate jdbc,
        Registers registers,
        DistributedLock lock,
        Tasks<String> tasks,
        Sagas<Order> sagas) {
      this.registers = registers;
      this.jdbc = jdbc;
      this.lock = lock;
      this.tasks = tasks;
      this.sagas = sagas;
    }

    private int write() {
      return registers.set(7, () -> {});
    }

    @GetMapping("/value")
    int value() {
      return registers.get();
    }

    @PostMapping("/write")
    int readAndWrite() {
      registers.get();
      write();
      return registers.get();
    }

    @PostMapping("/export")
    void export(HttpServletResponse response) {
      registers.inRead(() -> {
        try (Stream<Integer> values =
            jdbc.queryForStream("select val from register", (row, index) -> row.getInt(1))) {
          int first = values.findFirst().orElseThrow();
          CompletableFuture.supplyAsync(this::write).join();
          response.getWriter().print(first + " " + registers.get());
        } catch (IOException failure) {
          throw new AssertionError(failure);
        }
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void afterCommit() {
                jdbc.queryForObject("select val from register", Integer.class);
              }
            });
      });
    }

    @GetMapping("/asynchronous")
    Callable<Integer> asynchronousValue() {
      return registers::get;
    }

    @PostMapping("/large")
    String large() {
      return String.valueOf(write()).repeat(20_000);
    }

    @PostMapping("/redirect")
    void redirect(HttpServletResponse response) throws IOException {
      CompletableFuture.supplyAsync(this::write).join();
      response.sendRedirect("/value");
    }

    @PostMapping("/failure")
    int failure() {
      throw new IllegalStateException("after writing " + write());
    }

    @PostMapping("/other-thread")
    int otherThread() {
      return CompletableFuture.supplyAsync(this::write).join();
    }

    @PostMapping("/asynchronous")
    Callable<Integer> asynchronous() {
      return this::write;
    }

    @PostMapping("/flushed")
    void flushed(HttpServletResponse response) {
      registers.set(
          7,
          () -> {
            try {
              response.flushBuffer();
            } catch (IOException failure) {
              throw new AssertionError(failure);
            }
          });
    }

    @PostMapping("/idempotent")
    @Idempotent
    public int idempotent() {
      return write();
    }

    @PostMapping("/idempotent-in-transaction")
    @Idempotent(inTransaction = true)
    public int idempotentInTransaction() {
      return write();
    }

    @PostMapping("/locked")
    int locked() throws InterruptedException {
      return lock.run("value", handle -> registers.set(registers.get() + 1, () -> {}));
    }

    @PostMapping("/task")
    int task() {
      return registers.set(7, () -> tasks.add("task", "read"));
    }

    @GetMapping("/task")
    String taskState() {
      return tasks.find("seen").orElseThrow().state().name();
    }

    @GetMapping("/without-transaction")
    String withoutTransaction() {
      return String.valueOf(jdbc.queryForObject("select pg_is_in_recovery()", Boolean.class));
    }

    @PostMapping("/saga")
    int saga() throws InterruptedException {
      sagas.run("saga", new Order(1));
      return registers.get();
    }
  }

  private static SpringApplicationBuilder application(String... properties) {
    return new SpringApplicationBuilder(Shop.class)
        .properties(
            "server.port=0",
            "server.address=127.0.0.1",
            "server.shutdown=immediate",
            "spring.datasource.url=" + servers.url(0),
            "synod.durability.accept-data-loss=true",
            "synod.replicas.urls=" + servers.url(1),
            "synod.replicas.max-lag=10m")
        .properties(properties);
  }

  @BeforeAll
  static void start() {
    servers = ReplicatedServers.start(Engine.POSTGRESQL, 1);
    resetRegister();
    first = application().run();
    second = application("synod.replicas.consistency=sequential").run();
  }

  @AfterAll
  static void stop() {
    first.close();
    second.close();
    servers.close();
  }

  @BeforeEach
  void pauseAtZero() throws InterruptedException {
    resetRegister();
    for (ConfigurableApplicationContext each : List.of(first, second)) {
      ReadReplicas replicas = each.getBean(ReadReplicas.class);
      Await.until(() -> replicas.isAvailable(replicas.names().getFirst()));
    }
    servers.pause(1);
  }

  private static void resetRegister() {
    servers.execute(
        0,
        "create table if not exists register (id int primary key, val int)",
        "delete from register",
        "insert into register values (0, 0)");
    servers.resume(1);
    servers.awaitCaughtUp(1);
  }

  private static HttpRequest.Builder to(ConfigurableApplicationContext instance, String path) {
    return HttpRequest.newBuilder(
        URI.create(
            "http://127.0.0.1:"
                + instance.getEnvironment().getProperty("local.server.port")
                + path));
  }

  private static HttpResponse<String> post(HttpClient client, String path) throws Exception {
    return client.send(
        to(first, path).header("Idempotency-Key", path).POST(BodyPublishers.noBody()).build(),
        BodyHandlers.ofString());
  }

  private static String valueAfter(HttpResponse<String> response) throws Exception {
    String token = response.headers().firstValue(HEADER).orElse("");
    return CLIENT
        .send(to(second, "/value").header(HEADER, token).build(), BodyHandlers.ofString())
        .body();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/write", "/large", "/redirect", "/failure", "/other-thread", "/asynchronous"})
  void aClientReadsItsWriteOnAnotherInstance(String path) throws Exception {
    HttpResponse<String> response = post(CLIENT, path);

    assertThat(valueAfter(response)).isEqualTo("7");
    assertThat(CLIENT.send(to(second, "/value").build(), BodyHandlers.ofString()).body())
        .as("without the token")
        .isEqualTo("0");
  }

  @Test
  void aBrowserCarriesTheTokenInOneCookie() throws Exception {
    try (HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
      HttpResponse<String> response = post(browser, "/write");

      assertThat(response.body()).isEqualTo("7");
      assertThat(response.headers().allValues("Set-Cookie"))
          .singleElement()
          .asString()
          .contains("HttpOnly");
      assertThat(browser.send(to(second, "/value").build(), BodyHandlers.ofString()).body())
          .isEqualTo("7");
    }
  }

  @Test
  void aResponseThatPrecedesTheCommitIsReportedWithItsEndpoint(CapturedOutput output)
      throws Exception {
    assertThat(valueAfter(post(CLIENT, "/flushed"))).isEqualTo("7");
    assertThat(output).contains("POST /flushed has sent its response before");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/idempotent", "/idempotent-in-transaction"})
  void aReplayedResponseHasAToken(String path) throws Exception {
    assertThat(valueAfter(post(CLIENT, path))).isEqualTo("7");
    HttpResponse<String> replayed = post(CLIENT, path);

    assertThat(replayed.headers().firstValue("Idempotent-Replayed")).contains("true");
    assertThat(valueAfter(replayed)).isEqualTo("7");
  }

  @Test
  void theHolderOfALockReadsTheWriteOfThePreviousHolder() throws Exception {
    assertThat(post(CLIENT, "/locked").body()).isEqualTo("1");
    assertThat(post(CLIENT, "/locked").body()).isEqualTo("2");
  }

  @Test
  void aTaskReadsTheWriteThatHasAddedIt() throws Exception {
    assertThat(post(CLIENT, "/task").body()).isEqualTo("7");
    assertThat(READ_IN_BACKGROUND.take()).isEqualTo(7);
  }

  @Test
  void aClientThatSeesACompletedTaskReadsWhatPrecededIt() throws Exception {
    servers.execute(0, "update register set val = 7");
    Tasks<String> tasks = first.getBean(TaskQueues.class).of("reads", String.class);
    tasks.add("seen", "read");
    assertThat(READ_IN_BACKGROUND.take()).isEqualTo(7);
    Await.finished(tasks, "seen");

    HttpResponse<String> state = CLIENT.send(to(second, "/task").build(), BodyHandlers.ofString());

    assertThat(state.body()).isEqualTo("COMPLETED");
    assertThat(valueAfter(state)).isEqualTo("7");
  }

  @Test
  void aQueryWithoutATransactionReadsThePrimaryAndIsCounted() throws Exception {
    FunctionCounter counter =
        first
            .getBean(MeterRegistry.class)
            .get("synod.replica.reads")
            .tags("server", "primary", "reason", "no-transaction")
            .functionCounter();
    double before = counter.count();

    post(CLIENT, "/write");
    HttpRequest query = to(first, "/without-transaction").build();

    assertThat(CLIENT.send(query, BodyHandlers.ofString()).body()).isEqualTo("false");
    assertThat(counter.count()).isEqualTo(before + 1);
  }

  @Test
  void theMetricsOfThePoolRemain() {
    assertThat(first.getBean(MeterRegistry.class).get("jdbc.connections.idle").gauge().value())
        .isNotNaN();
  }

  @Test
  void anInstanceWithoutRoutingSendsItsClientsToThePrimaryOfOtherInstances() throws Exception {
    String otherUser = "synod.replicas.urls=" + servers.url(1) + "&user=reader";
    try (ConfigurableApplicationContext unrouted = application(otherUser).run()) {
      HttpRequest write = to(unrouted, "/write").POST(BodyPublishers.noBody()).build();

      assertThat(valueAfter(CLIENT.send(write, BodyHandlers.ofString()))).isEqualTo("7");
    }
  }

  @Test
  void aSagaStepAndItsCallerReadThePrimary() throws Exception {
    servers.execute(0, "update register set val = 7");

    assertThat(post(CLIENT, "/saga").body()).isEqualTo("7");
    assertThat(READ_IN_BACKGROUND.take()).isEqualTo(7);
  }

  @Test
  void metricsShowWhereReadsWentAndWhy() throws Exception {
    post(CLIENT, "/write");
    MeterRegistry meters = first.getBean(MeterRegistry.class);

    assertThat(
            meters
                .get("synod.replica.reads")
                .tags("server", "primary", "reason", "replicas-behind")
                .functionCounter()
                .count())
        .isPositive();
    assertThat(
            meters
                .get("synod.replica.reads")
                .tags("server", "replica", "reason", "no-token")
                .functionCounter()
                .count())
        .isPositive();
    assertThat(meters.get("synod.replica.available").gauge().getId().getTag("name"))
        .matches("127.0.0.1:\\d+/shop");
  }

  @Test
  void aReadSurvivesAStreamTheWriteOfAnotherThreadAndAListener() throws Exception {
    assertThat(post(CLIENT, "/export").body()).isEqualTo("0 0");
  }

  @Test
  void theReadOfAnAsynchronousRequestMovesTheToken() throws Exception {
    servers.execute(0, "update register set val = 7");

    assertThat(
            valueAfter(CLIENT.send(to(second, "/asynchronous").build(), BodyHandlers.ofString())))
        .isEqualTo("7");
  }

  @Test
  void aDeadReplicaIsSkipped() throws Exception {
    servers.execute(0, "update register set val = 7");
    servers.kill(1);
    try {
      HttpRequest read = to(second, "/value").timeout(Duration.ofSeconds(25)).build();

      assertThat(CLIENT.send(read, BodyHandlers.ofString()).body()).isEqualTo("7");
    } finally {
      servers.restart(1);
    }
  }

  @Test
  void aPrimaryThatRoutesReadsItselfIsRefused() {
    LazyConnectionDataSourceProxy split =
        new LazyConnectionDataSourceProxy(new DriverManagerDataSource(servers.url(0)));
    split.setReadOnlyDataSource(new DriverManagerDataSource(servers.url(1)));

    assertThatThrownBy(() -> ReadReplicas.of(split).replica("a", split).open())
        .hasMessageContaining("sends read-only transactions to another server");
  }

  @Test
  void openInViewIsRefused() {
    assertThatThrownBy(
            () -> application().sources(OpenEntityManagerInViewInterceptor.class).run().close())
        .isInstanceOfSatisfying(
            StartRefusedException.class,
            refused -> assertThat(refused.action()).contains("spring.jpa.open-in-view=false"));
  }

  @Test
  void withoutAUrlTheDataSourceIsUnchanged() {
    try (ConfigurableApplicationContext plain = application("synod.replicas.urls=").run()) {
      assertThat(plain.getBean(DataSource.class)).isInstanceOf(HikariDataSource.class);
      assertThat(plain.getBeanNamesForType(ReadReplicas.class)).isEmpty();
    }
  }
}
