package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.Deadlines;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.core5.util.TimeValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.HttpServerErrorException.ServiceUnavailable;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.client.RestOperations;

/** Apache HttpClient 5 against a server that counts the requests that it receives. */
@ExtendWith(OutputCaptureExtension.class)
@Large
class ClientRetriesTest {

  private static final AtomicInteger RECEIVED = new AtomicInteger();

  private static HttpServer server;
  private static ConfigurableApplicationContext application;
  private static RestClient injected;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {}

  @BeforeAll
  static void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          RECEIVED.incrementAndGet();
          String status = exchange.getRequestURI().getPath().substring(1);
          if (!status.equals("drop")) {
            exchange.sendResponseHeaders(Integer.parseInt(status), 1);
            exchange.getResponseBody().write('!');
          }
          exchange.close();
        });
    server.start();
    application =
        new SpringApplicationBuilder(Shop.class)
            .web(WebApplicationType.NONE)
            .properties(
                "spring.datasource.url=" + Applications.newDatabase(),
                "synod.calls.pay.timeout-duration=1m",
                "synod.calls.pay.wait-duration=0",
                "synod.calls.unchecked.timeout-duration=1m",
                "synod.calls.checked.timeout-duration=1m",
                "synod.calls.checked.client-retries-disabled=true")
            .run();
    injected = application.getBean(RestClient.Builder.class).build();
  }

  @AfterAll
  static void stop() {
    application.close();
    server.stop(0);
  }

  @BeforeEach
  void reset() {
    RECEIVED.set(0);
  }

  private static String url(Object status) {
    return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), status);
  }

  private static Object post(RestClient client, int status) {
    return client.post().uri(url(status)).body("x").retrieve().toBodilessEntity();
  }

  private static Calls calls(String service) {
    return application.getBean(CallPolicies.class).to(service);
  }

  private static Calls fresh(boolean inOwnThreads) {
    var calls =
        Calls.to("bank")
            .timeoutDuration(Duration.ofMinutes(1))
            .clientRetriesDisabled()
            .withoutCircuitBreaker();
    return (inOwnThreads ? calls.inOwnThreads() : calls).build();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void onceSendsOneRequestAndThrowsItsResponse(int status) {
    assertThatExceptionOfType(RestClientResponseException.class)
        .isThrownBy(() -> fresh(false).once(() -> post(injected, status)))
        .matches(failure -> failure.getResponseBodyAsString().equals("!"));
    assertThat(RECEIVED).hasValue(1);
  }

  @Test
  void soItDoesInItsOwnThreadAndWithoutABody() {
    assertThatExceptionOfType(ServiceUnavailable.class)
        .isThrownBy(() ->
            fresh(true).once(() -> injected.post().uri(url(503)).retrieve().toBodilessEntity()));
    assertThat(RECEIVED).hasValue(1);
  }

  /** The class of the builder has a different package in Spring Boot 3.5 and 4. */
  @Test
  @SuppressWarnings("removal") // Applications still use RestTemplate.
  void soDoesARestTemplateOfSpringBoot() throws ReflectiveOperationException {
    Object builder = application.getBean("restTemplateBuilder");
    var template = (RestOperations) builder.getClass().getMethod("build").invoke(builder);
    assertThatExceptionOfType(ServiceUnavailable.class)
        .isThrownBy(
            () -> fresh(false).once(() -> template.postForObject(url(503), "x", String.class)));
    assertThat(RECEIVED).hasValue(1);
  }

  /** There are more calls than the pool has connections, so that a leak would block. */
  @Test
  void failuresAreNotRetriedAndLeakNoConnection() {
    Calls calls = fresh(false);
    for (int call = 0; call < 10; call++) {
      assertThatExceptionOfType(ResourceAccessException.class)
          .isThrownBy(() ->
              calls.once(() -> injected.get().uri(url("drop")).retrieve().toBodilessEntity()));
      assertThatExceptionOfType(ServiceUnavailable.class)
          .isThrownBy(() -> calls.once(() -> post(injected, 503)));
    }
    assertThat(RECEIVED).hasValue(20);
  }

  @Test
  void threeAttemptsAreThreeRequests() {
    assertThatExceptionOfType(ServiceUnavailable.class)
        .isThrownBy(() -> calls("pay").idempotent(() -> post(injected, 503)));
    assertThat(RECEIVED).hasValue(3);
  }

  @Test
  void otherRequestsKeepTheApplicationsRetryStrategyAlsoUnderADeadline() {
    var twoRetries = new DefaultHttpRequestRetryStrategy(2, TimeValue.ofMilliseconds(1));
    var own =
        ClientHttpRequestFactoryBuilder.httpComponents()
            .withHttpClientCustomizer(client -> client.setRetryStrategy(twoRetries));
    var factories =
        (HttpComponentsClientHttpRequestFactoryBuilder)
            new ApacheRetryBypass().postProcessAfterInitialization(own, "own");
    RestClient client = RestClient.builder().requestFactory(factories.build()).build();

    assertThatExceptionOfType(ServiceUnavailable.class)
        .isThrownBy(() -> fresh(false).once(() -> post(client, 503)));
    assertThat(RECEIVED.getAndSet(0)).isEqualTo(1);
    assertThatExceptionOfType(ServiceUnavailable.class).isThrownBy(() -> post(client, 503));
    assertThat(RECEIVED.getAndSet(0)).isEqualTo(3);
    assertThatExceptionOfType(ServiceUnavailable.class)
        .isThrownBy(() -> Deadlines.ofJvm().within(Duration.ofMinutes(1), () -> post(client, 503)));
    assertThat(RECEIVED).hasValue(3);
  }

  @Test
  void aClientOutOfReachIsWarnedOfOnceUnlessAcknowledged(CapturedOutput output) {
    RestClient created = RestClient.create();
    calls("checked").once(() -> post(created, 200));
    calls("unchecked").idempotent(() -> post(created, 200));
    assertThat(output.getAll()).doesNotContain("may send a request twice");

    calls("unchecked").once(() -> post(created, 200));
    calls("unchecked").once(() -> post(created, 200));
    assertThat(output.getAll())
        .containsOnlyOnce("Calls.once to 'unchecked' may send a request twice")
        .contains("Apache HttpClient 5", "synod.calls.unchecked.client-retries-disabled=true");
  }
}
