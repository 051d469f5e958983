package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.Tasks;
import dev.synod.testing.Integration;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.CookieManager;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The operations page behind Spring Security, with CSRF protection, on a management port. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Integration
class OperatorsTest {

  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final String KEY = "8e03978e-40d5-43dd";

  private static ConfigurableApplicationContext shop;
  private static Tasks<Letter> letters;
  private static Sagas<Letter> invoices;

  private final HttpClient client =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

  record Letter(String to) {}

  enum Method {
    CASH,
    CARD
  }

  record Receipt(int cents, Method method, String note) {}

  @BeforeAll
  static void start() throws InterruptedException {
    shop =
        new SpringApplication(OrderService.class)
            .run(
                "--server.port=0",
                "--management.server.port=0",
                "--spring.security.user.password=secret",
                "--synod.saga.attempts=1",
                "--spring.datasource.url=jdbc:h2:mem:operators");
    shop.getBean(InMemoryUserDetailsManager.class)
        .createUser(User.withUsername("customer").password("{noop}secret").roles("USER").build());
    Saga<Order> saga =
        Saga.of("return", Order.class)
            .step("stock", (order, key) -> order, (order, key) -> {})
            .then(
                "refund",
                (order, key) -> {
                  throw new IOException("the bank returned status 502");
                });
    new Sagas<>(shop.getBean(Leases.class), shop.getBean(SagaOptions.class), saga, List.of())
        .run("order-17", new Order("hat", 1, "7 Hat Lane"));
    pay("alice", KEY);
    TaskQueues queues = shop.getBean(TaskQueues.class);
    letters =
        queues.of(
            "letters",
            Letter.class,
            (letter, task) -> {
              throw new TaskRejectedException(
                  task.id().equals(MARKUP) ? MARKUP : "the printer has no paper");
            });
    letters.inOrderOf("alice").add("invoice-17", new Letter("Alice"));
    letters.inOrderOf("alice").add("reminder-17", new Letter("Alice"));
    queues
        .of(
            "notices",
            Letter.class,
            (letter, task) -> {
              throw new IOException("the mail server returned status 451");
            })
        .add("receipt-17", new Letter("Alice"));
    Saga<Letter> invoice =
        Saga.of("invoice", Letter.class)
            .await(
                "paid",
                Receipt.class,
                Duration.ofDays(14),
                (letter, receipt) -> new Letter(receipt.toString()));
    invoices =
        new Sagas<>(
            shop.getBean(Leases.class),
            shop.getBean(SagaOptions.class),
            queues,
            invoice,
            List.of());
    invoices.run("order-18", new Letter("Bob"));
  }

  @AfterAll
  static void stop() {
    shop.close();
  }

  private static Outcome<String> pay(String user, String key) throws InterruptedException {
    return shop.getBean(Idempotency.class)
        .run(
            new IdempotencyScope(user, "POST /payments"),
            new IdempotencyKey(key),
            "20",
            () -> {
              throw new SocketTimeoutException("Read timed out");
            });
  }

  private static String address(String path) {
    String port = shop.getEnvironment().getProperty("local.management.port");
    return "http://127.0.0.1:%s/actuator/synod%s".formatted(port, path);
  }

  private static String basic(String user) {
    return "Basic "
        + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
  }

  private static HttpRequest.Builder request(String user, String path) {
    return HttpRequest.newBuilder(URI.create(address(path))).header("Authorization", basic(user));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private JsonNode first(String kind) throws Exception {
    return JsonMapper.shared().readTree(send(request("operator", "")).body()).path(kind).get(0);
  }

  private static HttpRequest.Builder action(String user, String action, JsonNode entry) {
    Map<String, Object> body =
        Map.of(
            "action",
            action,
            "key",
            entry.get("key"),
            "token",
            entry.get("token"),
            "because",
            "test");
    return post(request(user, ""), JsonMapper.shared().writeValueAsString(body));
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "skip", "cancel", "force", "free", "done"})
  void anAuthenticatedCustomerCannotAct(String action) throws Exception {
    String kind = List.of("free", "done").contains(action) ? "requests" : "sagas";
    JsonNode entry = first(kind);
    String[] csrf = send(request("customer", "/csrf")).body().split(": ", 2);

    HttpResponse<String> response =
        send(action("customer", action, entry).header(csrf[0], csrf[1]));

    assertThat(response.statusCode()).isEqualTo(403);
    assertThat(response.body()).contains("operator role");
    assertThat(first(kind)).isEqualTo(entry);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/signal"})
  void payloadsAndSignalsRequireTheRoleAndTheCsrfToken(String path) throws Exception {
    String body =
        """
        {"action": "payload", "key": "task:letters:invoice-17", "token": "1", "fields": "",
         "because": "test"}
        """;
    String[] csrf = send(request("customer", "/csrf")).body().split(": ", 2);
    HttpRequest.Builder customer = request("customer", path).header(csrf[0], csrf[1]);

    assertThat(send(post(customer, body)).body()).contains("operator role");
    assertThat(send(post(request("operator", path), body)).statusCode()).isIn(401, 403);
  }

  private static HttpRequest.Builder post(HttpRequest.Builder request, String json) {
    return request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
  }

  @Test
  void onlyOperatorsRead() throws Exception {
    assertThat(send(HttpRequest.newBuilder(URI.create(address("")))).statusCode()).isEqualTo(401);
    for (String query : List.of("", "?cached=true", "?id=order-17")) {
      assertThat(send(request("customer", query)).statusCode()).isEqualTo(403);
    }
    assertThat(send(request("operator", "")).body()).contains("alice", KEY);
  }

  @Test
  void anOperatorNeedsTheCsrfToken() throws Exception {
    JsonNode saga = first("sagas");
    assertThat(send(action("operator", "force", saga)).statusCode()).isIn(401, 403);
    assertThat(first("sagas")).isEqualTo(saga);
  }

  @Test
  @RequiresTool("chromium")
  void anOperatorMarksARequestAsDoneUnderAContentSecurityPolicy(@TempDir Path profile)
      throws Exception {
    assertThat(send(request("operator", "/page")).headers().firstValue("Content-Security-Policy"))
        .contains("default-src 'self'");
    pay(MARKUP, "marked");
    try (Chromium browser = new Chromium(profile)) {
      open(browser);
      // Pages share a reading of the store, which may be older than the request.
      browser.await("document.body?.innerText.includes('marked') ? 'shown' : ''");

      assertThat(browser.await("document.getElementById('requests')?.parentNode.innerText"))
          .contains("return order-17", "POST /payments", KEY, "alice", MARKUP)
          .containsPattern("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d");
      assertThat(browser.await("getComputedStyle(document.querySelector('table')).borderCollapse"))
          .isEqualTo("collapse");
      browser.await(
          """
          {
            [...document.querySelectorAll('tr')].find(row => row.innerText.includes('marked'))
                .querySelector('button').click();
            document.getElementById('reason').value = 'found at the bank';
            document.getElementById('yes').click();
            return 'clicked';
          }\
          """);

      assertThat(browser.await("document.getElementById('message').innerText"))
          .isEqualTo("Mark as done: POST /payments, key marked. Recorded.");
      assertThat(browser.console()).doesNotContain("Content Security Policy");
      saveScreenshot(browser);
    }
    assertThat(pay(MARKUP, "marked")).isEqualTo(new Outcome.ResultNotKept<>(0));
  }

  private static void open(Chromium browser) throws InterruptedException {
    browser.send(
        "Network.setExtraHTTPHeaders",
        Map.of("headers", Map.of("Authorization", basic("operator"))));
    browser.send("Page.navigate", Map.of("url", address("/page")));
  }

  /**
   * Clicks a button in a row, fills in the dialog with a script, and returns the page's message.
   */
  private static String act(Chromium browser, String row, String button, String script)
      throws InterruptedException {
    browser.await(
        """
        {
          const row = [...document.querySelectorAll('tr')].find(r => r.innerText.includes('%s'));
          if (!row) return load().then(() => '');
          [...row.querySelectorAll('button')].find(each => each.innerText === '%s').click();
          const field = name => document.querySelector(`[data-field=${name}]`);
          %s;
          document.getElementById('message').textContent = '';
          document.getElementById('reason').value = 'by phone';
          document.getElementById('yes').click();
          return 'clicked';
        }\
        """
            .formatted(row, button, script));
    return browser.await("document.getElementById('message').innerText");
  }

  @Test
  @RequiresTool("chromium")
  void anOperatorCancelsADeadLetterAndSendsASignal(@TempDir Path profile) throws Exception {
    letters.inOrderOf(MARKUP).add(MARKUP, new Letter(MARKUP));
    invoices.run("order-19", new Letter("Eve"));
    try (Chromium browser = new Chromium(profile)) {
      open(browser);

      assertThat(act(browser, "letters <img", "Show payload", "")).endsWith("Recorded.");
      assertThat(browser.await("document.getElementById('payload').innerText"))
          .isEqualTo("{to: \"" + MARKUP + "\"}");
      assertThat(browser.await("(viewer.close(), document.querySelector('main').innerText)"))
          .contains(MARKUP + " (blocked)", "Task queues", "signal paid");
      assertThat(browser.await("'' + document.images.length")).isEqualTo("0");
      assertThat(act(browser, "letters <img", "Cancel task", "")).endsWith("Recorded.");
      assertThat(letters.find(MARKUP).orElseThrow().note())
          .startsWith("cancel by operator: by phone");

      String fields =
          "field('cents').value = 'many'; field('method').value = 'CASH';"
              + " field('note').value = 'a&b=c+ü'";
      assertThat(act(browser, "order-19", "Send signal", fields)).contains("cents", "many");
      assertThat(act(browser, "order-19", "Send signal", "field('cents').value = '20'"))
          .isEqualTo("Send signal: invoice order-19. Recorded.");
      assertThat(browser.console()).doesNotContain("Content Security Policy");
    }
    Letter paid = new Letter(new Receipt(20, Method.CASH, "a&b=c+ü").toString());
    assertThat(invoices.await("order-19", Duration.ofMinutes(1)))
        .contains(new SagaOutcome.Completed<>(paid));
  }

  @Test
  @RequiresTool("chromium")
  void anOperatorSeesAFailingTaskPausesItsQueueAndSearches(@TempDir Path profile) throws Exception {
    String problem = "document.getElementById('problems').innerText.match(/%s/)[0]";
    try (Chromium browser = new Chromium(profile)) {
      open(browser);
      assertThat(browser.await(problem.formatted("notices: 1 failing task.*"))).contains("451");

      assertThat(act(browser, "notices", "Pause", "")).contains("earlier releases ignore");
      assertThat(browser.await(problem.formatted("notices: paused.*")))
          .endsWith("operator: by phone");

      browser.await("(document.getElementById('id').focus(), 'focused')");
      browser.send("Input.insertText", Map.of("text", "reminder"));
      browser.await("load().then(() => 'refreshed')");
      browser.send("Input.insertText", Map.of("text", "-17"));
      browser.send("Input.dispatchKeyEvent", Map.of("type", "char", "text", "\r"));
      assertThat(browser.await("document.querySelector('#found table').innerText"))
          .contains("waits for the dead letter invoice-17");

      assertThat(act(browser, "Paused for", "Resume", "")).isEqualTo("Resume: notices. Resumed.");
      assertThat(browser.console()).doesNotContain("Content Security Policy");
    }
  }

  /** Renews the picture of the guide, with {@code -Dsynod.write=true}. */
  private static void saveScreenshot(Chromium browser) throws Exception {
    if (Boolean.getBoolean("synod.write")) {
      Thread.currentThread().setName("http-nio-8080-exec-1");
      shop.getBean(DistributedLock.class)
          .run(
              "stock/hat",
              () -> {
                browser.send(
                    "Emulation.setDeviceMetricsOverride",
                    Map.of("width", 1360, "height", 1420, "deviceScaleFactor", 1, "mobile", false));
                browser.send("Page.navigate", Map.of("url", address("/page")));
                browser.await("document.querySelector('main').innerText.match('stock/hat')[0]");
                String png =
                    browser.send("Page.captureScreenshot", Map.of()).path("data").asString();
                Files.write(
                    Path.of("../../docs/images/operators.png"), Base64.getDecoder().decode(png));
              });
    }
  }
}
