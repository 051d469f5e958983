package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariConfig;
import dev.synod.advisor.Advisor;
import dev.synod.advisor.system.application.CallModels;
import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.ServiceDesign;
import dev.synod.design.overload.CallModel;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.patterns.call.Deadlines;
import dev.synod.spring.call.CallAutoConfiguration;
import dev.synod.spring.call.CallFailedException;
import dev.synod.spring.call.CallInterceptors;
import dev.synod.spring.call.CallPolicies;
import dev.synod.spring.property.PropertyCheckAutoConfiguration;
import dev.synod.spring.request.RequestAutoConfiguration;
import dev.synod.spring.request.RequestProperties;
import dev.synod.testing.Large;
import io.github.resilience4j.common.CompositeCustomizer;
import io.github.resilience4j.common.bulkhead.configuration.CommonBulkheadConfigurationProperties;
import io.github.resilience4j.common.circuitbreaker.configuration.CommonCircuitBreakerConfigurationProperties;
import io.github.resilience4j.common.ratelimiter.configuration.CommonRateLimiterConfigurationProperties;
import io.github.resilience4j.common.retry.configuration.CommonRetryConfigurationProperties;
import io.github.resilience4j.retry.RetryConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.http.client.autoconfigure.HttpClientProperties;
import org.springframework.boot.http.client.autoconfigure.HttpClientsProperties;
import org.springframework.boot.http.client.autoconfigure.imperative.ImperativeHttpClientsProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcProperties;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.TomcatServerProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** The files of a design, as Spring Boot, the starter and Resilience4j read them. */
@Large
@ExtendWith(OutputCaptureExtension.class)
class GeneratedSettingsTest {

  /** Some ids need brackets as keys, and one endpoint has callers with different policies. */
  private static final String SHOP =
      """
      system: shop
      regions: [eu-central-1]
      engines: {have: [PostgreSQL, Kafka]}
      dataClasses:
        - {id: orders, never: [lost], ops: [{id: add, kind: insert}, {id: list, kind: read}]}
        - {id: stock, ops: [{id: reserve, kind: rmw}, {id: level, kind: read}]}
      services:
        - id: checkout
          endpoints:
            - id: history
              route: GET /orders/{customer}
              rate: 40
              p99Ms: 200
              calls: [orders.list, {to: Ware_House.v1.level, optional: true}]
            - id: buy
              rate: 5
              calls: [Ware_House.v1.level, Ware_House.reserve, bank.charge, bank.mail, orders.add]
        - id: Ware_House
          endpoints:
            - {id: reserve, route: POST /reservations, calls: [stock.reserve]}
            - {id: v1.level, route: POST /levels, calls: [stock.level]}
        - {id: "on", endpoints: [{id: pack, consumes: orders, calls: [stock.level]}]}
        - id: bank
          external: true
          endpoints:
            - {id: charge, latencyMs: {p50: 300, p99: 1200}, idempotent: key}
            - {id: mail, latencyMs: {p50: 30, p99: 100}}
      """;

  @TempDir static Path build;

  private static Design design;
  private static CallModel simulated;

  @BeforeAll
  static void design() throws Exception {
    Requirements requirements = read(SHOP);
    design = Advisor.advise(requirements, "test");
    simulated = new CallModels(requirements, design).designed();
    for (BuildFile file : BuildFiles.of(design, requirements)) {
      Files.createDirectories(build.resolve(file.path()).getParent());
      Files.writeString(build.resolve(file.path()), file.text());
    }
  }

  private static Requirements read(String text) throws Exception {
    return RequirementsReader.read(
        "r.yaml", text.getBytes(StandardCharsets.UTF_8), name -> new byte[0]);
  }

  private static ServiceDesign service(String id) {
    return design.services().stream().filter(each -> each.id().equals(id)).findAny().orElseThrow();
  }

  private static CallModel.Policy simulated(String caller, String to) {
    return simulated.services().stream()
        .flatMap(service -> service.endpoints().stream())
        .filter(endpoint -> endpoint.name().equals(caller))
        .flatMap(endpoint -> endpoint.calls().stream())
        .filter(call -> call.to().equals(to))
        .findFirst()
        .orElseThrow()
        .policy();
  }

  private static WebApplicationContextRunner application(String file) {
    return new WebApplicationContextRunner()
        .withPropertyValues("spring.config.location=" + build.resolve("services/" + file).toUri())
        .withInitializer(new ConfigDataApplicationContextInitializer())
        .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
        .withConfiguration(
            AutoConfigurations.of(
                CallAutoConfiguration.class,
                RequestAutoConfiguration.class,
                PropertyCheckAutoConfiguration.class));
  }

  /** Fails on a property that the class does not have. */
  private static <T> T bind(ApplicationContext context, String prefix, Class<T> type) {
    return Binder.get(context.getEnvironment())
        .bindOrCreate(
            prefix, Bindable.of(type), new NoUnboundElementsBindHandler(BindHandler.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource({"checkout, checkout", "Ware_House, ware-house", "on, on"})
  void theStarterKnowsEachPropertyAndHasTheDesignedLimits(
      String id, String directory, CapturedOutput output) {
    ServiceDesign service = service(id);
    application(directory + "/application.yaml")
        .run(context -> {
          assertThat(context).hasNotFailed();
          assertThat(output).doesNotContain("does not know", "Tomcat has only");
          assertThat(context.getBean(MeterRegistry.class).find("synod.limit").gauges())
              .map(gauge -> gauge.getId().getTag("name") + "=" + (int) gauge.value())
              .containsAll(
                  service.bulkheads().stream().map(each -> each.to() + "=" + each.size()).toList());
          RequestProperties requests = bind(context, "synod.requests", RequestProperties.class);
          assertThat(requests.limit()).isEqualTo(id.equals("on") ? null : service.threads());
          assertThat(requests.queue()).isEqualTo(service.queue());
          assertThat(requests.acceptDeadline()).isEqualTo(id.equals("Ware_House"));
          HikariConfig pool = bind(context, "spring.datasource.hikari", HikariConfig.class);
          assertThat(pool.getMaximumPoolSize()).isEqualTo(service.pools().getFirst().size());
          assertThat(pool.getConnectionTimeout()).isBetween(250L, 1_000L);
          assertThat(bind(context, "spring.jdbc", JdbcProperties.class).getTemplate())
              .returns(Duration.ofSeconds(1), JdbcProperties.Template::getQueryTimeout);
        });
  }

  @Test
  void anEndpointWithoutARouteGetsTheDefaultDeadline() {
    List<Duration> designed =
        service("checkout").endpoints().stream()
            .map(each -> Duration.ofMillis((long) each.deadlineMs()))
            .toList();
    application("checkout/application.yaml")
        .run(context -> {
          RequestProperties requests = context.getBean(RequestProperties.class);
          assertThat(requests.endpoints().values())
              .containsExactly(
                  new RequestProperties.Endpoint(
                      "GET /orders/{customer}", designed.getFirst(), null));
          assertThat(requests.deadline()).isEqualTo(designed.getLast());
        });
    assertThat(build.resolve("services/checkout/README.md"))
        .content()
        .contains(
            "no `route` for `buy`",
            "`interceptors.to(\"Ware_House\", \"v1.level-from-history\")`",
            "Send a key with each request to `Ware_House.reserve`, `bank.charge`",
            "Use a fallback");
  }

  @ParameterizedTest
  @CsvSource({
    "buy,     Ware_House, v1.level, v1.level",
    "history, Ware_House, v1.level, v1.level-from-history",
    "buy,     bank,       charge,   charge",
    "buy,     orders,     add,      add"
  })
  void aCallHasTheTimeoutThatIsSimulated(String from, String to, String endpoint, String name) {
    CallModel.Policy policy = simulated("checkout." + from, to + "." + endpoint);
    application("checkout/application.yaml")
        .run(context -> {
          Binder binder = Binder.get(context.getEnvironment());
          String prefix = "synod.calls[%s].endpoints[%s].".formatted(to, name);
          assertThat(binder.bind(prefix + "timeout-duration", Duration.class).get())
              .hasMillis((long) policy.timeoutMs());
          assertThat(binder.bind(prefix + "max-attempts", int.class).get())
              .isEqualTo(policy.attempts());
          assertThat(
                  binder.bind("synod.calls[%s].wait-duration".formatted(to), Duration.class).get())
              .hasMillis((long) policy.backoffMs());
          assertThat(
                  context
                      .getBean(CallPolicies.class)
                      .to(to, name)
                      .once(() -> Deadlines.ofJvm().remaining().orElseThrow()))
              .isLessThanOrEqualTo(Duration.ofMillis((long) policy.timeoutMs()));
        });
  }

  /** The timeouts are replaced, since a slow machine would reach the designed ones. */
  @ParameterizedTest
  @CsvSource({
    "Ware_House, '',     POST, /reservations, 2, true",
    "Ware_House, '',     POST, /reservations, 1, false",
    "Ware_House, '',     POST, /levels,       2, false",
    "Ware_House, '',     POST, /other,        1, false",
    "bank,       charge, POST, /,             2, true",
    "bank,       charge, PUT,  /,             1, false",
    "bank,       mail,   POST, /,             1, false",
    "bank,       '',     POST, /,             1, true"
  })
  void onlyAWriteThatIsSafeToRepeatIsRetried(
      String to, String name, String method, String path, int requests, boolean keyed)
      throws IOException {
    Path file = build.resolve("services/checkout/application.yaml");
    Files.writeString(
        file.resolveSibling("patient.yaml"),
        Files.readString(file).replaceAll("timeout-duration: .*", "timeout-duration: 1m"));
    List<Headers> received = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestHeaders());
          exchange.sendResponseHeaders(503, -1);
          exchange.close();
        });
    server.start();
    try {
      application("checkout/patient.yaml")
          .run(context -> {
            CallInterceptors interceptors = context.getBean(CallInterceptors.class);
            RestClient client =
                RestClient.builder()
                    .baseUrl("http://127.0.0.1:" + server.getAddress().getPort() + "/api")
                    .requestInterceptor(
                        name.isEmpty() ? interceptors.to(to) : interceptors.to(to, name))
                    .build();
            var request = client.method(HttpMethod.valueOf(method)).uri(path);
            if (keyed) {
              request.header("Idempotency-Key", "17");
            }
            assertThatExceptionOfType(CallFailedException.class)
                .isThrownBy(() -> request.retrieve().toBodilessEntity());
          });
    } finally {
      server.stop(0);
    }
    assertThat(received)
        .hasSize(requests)
        .allMatch(headers -> headers.containsKey("Idempotency-Key") == keyed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"application.yaml", "application-resilience4j.yaml"})
  void aServiceKnowsOnlyItsOwnDatabase(String file) throws IOException {
    assertThat(Files.readString(build.resolve("services/checkout/" + file)))
        .contains("/shop_checkout?")
        .doesNotContain("shop_warehouse", "memory:");
  }

  @Test
  void theStarterKeepsNoTablesInADatabaseThatTheServiceMayOnlyRead() {
    assertThat(build.resolve("services/on/application.yaml"))
        .content()
        .contains("synod.store.url: \"memory:\"", "synod.idempotency.retention");
  }

  @Test
  void withoutTheStarterSpringBootHasTheThreadsAndTimeouts() {
    assertThat(build.resolve("services/checkout/application-resilience4j.yaml"))
        .content()
        .doesNotContainPattern("(?m)^synod");
    application("checkout/application-resilience4j.yaml")
        .run(context -> {
          assertThat(bind(context, "server.tomcat", TomcatServerProperties.class).getThreads())
              .returns(service("checkout").threads(), TomcatServerProperties.Threads::getMax)
              .returns(
                  service("checkout").queue(), TomcatServerProperties.Threads::getMaxQueueCapacity);
          Binder binder = Binder.get(context.getEnvironment());
          long charge = (long) simulated("checkout.buy", "bank.charge").timeoutMs();
          assertThat(binder.bind("spring.http.clients", HttpClientsProperties.class).get())
              .returns(Duration.ofMillis(charge), HttpClientsProperties::getReadTimeout);
          assertThat(
                  bind(
                      context,
                      "spring.http.serviceclient[bank.charge]",
                      HttpClientProperties.class))
              .returns(Duration.ofMillis(charge), HttpClientProperties::getReadTimeout);
          assertThat(
                  bind(
                      context,
                      "spring.http.clients.imperative",
                      ImperativeHttpClientsProperties.class))
              .returns(
                  ImperativeHttpClientsProperties.Factory.JDK,
                  ImperativeHttpClientsProperties::getFactory);
        });
  }

  @Test
  void resilience4jHasTheRetriesAndBulkheads() {
    application("checkout/application-resilience4j.yaml")
        .run(context -> {
          var retries =
              bind(context, "resilience4j.retry", CommonRetryConfigurationProperties.class);
          RetryConfig charge = retry(retries, "bank.charge");
          ResourceAccessException timeout = new ResourceAccessException("timeout");
          assertThat(charge.getMaxAttempts()).isEqualTo(2);
          assertThat(charge.getExceptionPredicate())
              .accepts(timeout)
              .rejects(new IllegalStateException());
          assertThat(retry(retries, "bank.mail").getMaxAttempts()).isEqualTo(1);
          assertThat(retry(retries, "Ware_House.reserve").getExceptionPredicate()).rejects(timeout);
          assertThat(retry(retries, "orders.add").getExceptionPredicate())
              .accepts(new QueryTimeoutException("slow"));

          var bulkheads =
              bind(context, "resilience4j.bulkhead", CommonBulkheadConfigurationProperties.class);
          assertThat(service("checkout").bulkheads())
              .isNotEmpty()
              .allSatisfy(limit ->
                  assertThat(
                          bulkheads
                              .createBulkheadConfig(
                                  bulkheads.getInstances().get(limit.to()),
                                  new CompositeCustomizer<>(List.of()),
                                  limit.to())
                              .getMaxConcurrentCalls())
                      .isEqualTo(limit.size()));

          var breakers =
              bind(
                  context,
                  "resilience4j.circuitbreaker",
                  CommonCircuitBreakerConfigurationProperties.class);
          assertThat(
                  breakers
                      .createCircuitBreakerConfig(
                          "bank",
                          breakers.getInstances().get("bank"),
                          new CompositeCustomizer<>(List.of()))
                      .getRecordExceptionPredicate())
              .accepts(timeout)
              .rejects(new IllegalStateException());
        });
  }

  private static RetryConfig retry(CommonRetryConfigurationProperties all, String name) {
    assertThat(all.getInstances()).containsKey(name);
    return all.createRetryConfig(name, new CompositeCustomizer<>(List.of()));
  }

  @Test
  void aSystemWithoutDataHasOnlyTheFilesOfItsServices() throws Exception {
    Requirements gateway =
        read("system: s\nregions: [eu-west-1]\nservices: [{id: a, endpoints: [{id: x, rate: 1}]}]");

    assertThat(BuildFiles.of(Advisor.advise(gateway, "test"), gateway))
        .map(BuildFile::path)
        .containsExactly(
            "README.md",
            "services/README.md",
            "services/a/README.md",
            "services/a/application.yaml",
            "services/a/application-resilience4j.yaml");
  }

  @Test
  void instancesWithoutADatabaseDivideTheLimitOfAProvider() throws Exception {
    Requirements gateway =
        read(
            """
            system: s
            regions: [eu-west-1]
            services:
              - {id: a, endpoints: [{id: x, rate: 1, calls: [sms.send]}]}
              - id: sms
                external: true
                rateLimit: 30
                endpoints: [{id: send, latencyMs: {p50: 30, p99: 100}}]
            """);
    Design divided = Advisor.advise(gateway, "test");
    int each = 30 / divided.services().getFirst().instances();
    for (BuildFile file : BuildFiles.of(divided, gateway)) {
      if (file.path().startsWith("services/a/")) {
        Files.createDirectories(build.resolve("services/a"));
        Files.writeString(build.resolve(file.path()), file.text());
      }
    }

    assertThat(build.resolve("services/a/application.yaml"))
        .content()
        .contains("rate-limit: " + each + "/1s");
    assertThat(build.resolve("services/a/README.md"))
        .content()
        .contains("database for a shared limit", "can exceed the limit");
    application("a/application-resilience4j.yaml")
        .run(context -> {
          var limit =
              bind(
                      context,
                      "resilience4j.ratelimiter",
                      CommonRateLimiterConfigurationProperties.class)
                  .getInstances()
                  .get("sms");
          assertThat(limit.getLimitForPeriod()).isOne();
          assertThat(limit.getLimitRefreshPeriod()).hasMillis(1000 / each);
        });
  }
}
