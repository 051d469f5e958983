package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** The clients of Spring Boot follow redirects. The path {@code /302/200} leads to {@code /200}. */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
@Large
class RedirectsTest {

  private static final String WARNING = "cannot see whether the client of 'bank' follows redirects";

  private final HttpServer gateway =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<String> methods = new CopyOnWriteArrayList<>();
  private final String url = "http://127.0.0.1:" + gateway.getAddress().getPort();

  RedirectsTest() throws IOException {
    gateway.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          methods.add(exchange.getRequestMethod());
          String path = exchange.getRequestURI().getPath();
          exchange.getResponseHeaders().set("Location", url + path.substring(4));
          exchange.sendResponseHeaders(Integer.parseInt(path.substring(1, 4)), -1);
          exchange.close();
        });
    gateway.start();
  }

  @AfterEach
  void stop() {
    gateway.stop(0);
  }

  private static ClientHttpRequestFactory factoryOf(String client) {
    ClientHttpRequestFactoryBuilder<?> builder =
        switch (client) {
          case "jetty" -> ClientHttpRequestFactoryBuilder.jetty();
          case "reactor" -> ClientHttpRequestFactoryBuilder.reactor();
          case "simple" -> ClientHttpRequestFactoryBuilder.simple();
          case "apache" ->
              (ClientHttpRequestFactoryBuilder<?>)
                  new ApacheRedirects()
                      .postProcessAfterInitialization(
                          ClientHttpRequestFactoryBuilder.httpComponents(), "builder");
          default -> ClientHttpRequestFactoryBuilder.jdk();
        };
    ClientHttpRequestFactory factory = builder.build();
    return client.equals("buffered") ? new BufferingClientHttpRequestFactory(factory) : factory;
  }

  private RestClient bank(ClientHttpRequestFactory factory) throws IOException {
    try (var unused = new PaymentProvider(Dialect.STRIPE, Instant::now)) {
      RestClient bank = BankClient.of(unused, "bank.max-attempts=1").intercepted();
      return bank.mutate().baseUrl(url).requestFactory(factory).build();
    }
  }

  /** Sends no body, because Jetty aborts a request whose redirect overtakes the end of a body. */
  private int post(RestClient bank, String path) {
    methods.clear();
    return bank.post()
        .uri(path)
        .header("Idempotency-Key", path)
        .retrieve()
        .toBodilessEntity()
        .getStatusCode()
        .value();
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "buffered", "apache", "jetty"})
  void aGetAfterAnotherRedirectThan303IsNoResult(String client, CapturedOutput log)
      throws Exception {
    RestClient bank = bank(factoryOf(client));

    for (String path : List.of("/301/200", "/302/200", "/302/402", "/302/303/200")) {
      assertThatExceptionOfType(CallFailedException.class)
          .as(path)
          .isThrownBy(() -> post(bank, path))
          .withMessageContaining("has redirected the request to a GET");
    }
    assertThat(log.getAll()).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "apache"})
  void aRedirectThatKeepsTheMethodIsFollowed(String client) throws Exception {
    RestClient bank = bank(factoryOf(client));

    assertThat(post(bank, "/307/201")).isEqualTo(201);
    assertThat(post(bank, "/308/303/201")).isEqualTo(201);
    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(() -> post(bank, "/307/302/200"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdk", "apache", "jetty", "reactor"})
  void status303LeadsToTheResult(String client) throws Exception {
    RestClient bank = bank(factoryOf(client));

    for (String path : List.of("/201", "/303/201", "/303/302/201")) {
      assertThat(post(bank, path)).as(path).isEqualTo(201);
    }
    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(() -> post(bank, "/303/402"))
        .withMessageContaining("the request was processed");
  }

  @Test
  void reactorNettyKeepsTheMethodAndTheSimpleClientFollowsNoPost(CapturedOutput log)
      throws Exception {
    RestClient reactor = bank(factoryOf("reactor"));
    for (String path : List.of("/301/201", "/302/201")) {
      assertThat(post(reactor, path)).isEqualTo(201);
      assertThat(methods).containsExactly("POST", "POST");
    }

    assertThat(post(bank(factoryOf("simple")), "/303/201")).isEqualTo(303);
    assertThat(log.getAll()).doesNotContain(WARNING);
  }

  @Test
  void aClientThatHidesItsRedirectsIsReportedOnce(CapturedOutput log) throws Exception {
    RestClient bank = bank(new HttpComponentsClientHttpRequestFactory());

    post(bank, "/200");
    post(bank, "/201");

    assertThat(log.getAll()).containsOnlyOnce(WARNING);
  }

  @Test
  void aReturnedResponseOfTheJdkShowsItsRedirect() {
    HttpRequest charge =
        HttpRequest.newBuilder(URI.create(url + "/302/200"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    Calls bank = Calls.to("bank").maxAttempts(1).timeoutDuration(Duration.ofMinutes(1)).build();
    try (var client = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build()) {
      assertThatThrownBy(() ->
              bank.keyed(
                  new IdempotencyKey("17"),
                  key -> client.send(charge, HttpResponse.BodyHandlers.discarding())))
          .hasMessageContaining("status 302 has redirected the request to a GET");
    }
  }
}
