package dev.synod.spring.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;

/** A web application with a database, and clients that repeat themselves. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IdempotentTest {

  private static ConfigurableApplicationContext application;
  private static HttpClient client;

  record Order(String item, int count) {}

  record Confirmation(int number, Order order) {}

  @ResponseStatus(HttpStatus.CONFLICT)
  static final class SoldOutException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Orders.class)
  static class Shop {}

  @RestController
  static class Orders {

    private final JdbcClient database;
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger purchases = new AtomicInteger();
    private final CountDownLatch slowBegan = new CountDownLatch(1);
    private final CountDownLatch slowMayEnd = new CountDownLatch(1);

    private final TransactionTemplate inner;

    private final DistributedLock lock;

    Orders(JdbcClient database, PlatformTransactionManager transactions, DistributedLock lock) {
      this.database = database;
      this.lock = lock;
      database.sql("create table sold (pieces int)").update();
      database.sql("insert into sold values (0)").update();
      inner = new TransactionTemplate(transactions);
      database.sql("create table purchase (item varchar(20))").update();
    }

    @Idempotent
    @PostMapping("/orders")
    ResponseEntity<Confirmation> order(@RequestBody Order order) {
      if (order.count() > 100) {
        throw new SoldOutException();
      }
      Confirmation confirmation = new Confirmation(numbers.incrementAndGet(), order);
      URI place = URI.create("/orders/" + confirmation.number());
      return ResponseEntity.created(place).body(confirmation);
    }

    @Idempotent
    @PostMapping("/slow")
    int slow() throws InterruptedException {
      slowBegan.countDown();
      slowMayEnd.await();
      return numbers.incrementAndGet();
    }

    @Idempotent(required = false)
    @PostMapping("/form")
    String form(@RequestParam String item) {
      return item + " " + numbers.incrementAndGet();
    }

    @Idempotent
    @PostMapping("/upload")
    String upload(@RequestParam MultipartFile picture) throws IOException {
      return new String(picture.getBytes(), UTF_8) + " " + numbers.incrementAndGet();
    }

    /** Fails once, after it has changed the database. */
    @Idempotent(inTransaction = true)
    @PostMapping("/purchases")
    int purchase(@RequestBody Order order) {
      database.sql("insert into purchase values (?)").param(order.item()).update();
      if (order.count() == 0 && purchases.getAndIncrement() == 0) {
        throw new IllegalStateException("after an effect");
      }
      if (order.count() > 100) {
        throw new SoldOutException();
      }
      return database.sql("select count(*) from purchase").query(Integer.class).single();
    }

    /** Counts under a lock, not in the statement. */
    @Idempotent(inTransaction = true)
    @PostMapping("/sales")
    int sell() throws InterruptedException {
      return lock.run(
          "sold",
          handle -> {
            int pieces = database.sql("select pieces from sold").query(Integer.class).single() + 1;
            database.sql("update sold set pieces = ?").param(pieces).update();
            return pieces;
          });
    }

    @Idempotent(required = false)
    @PostMapping("/length")
    int length(@RequestBody String text) {
      return text.length();
    }

    /** Says that all went well, though a service inside has failed. */
    @Idempotent(inTransaction = true)
    @PostMapping("/careless")
    String careless(@RequestBody Order order) {
      database.sql("insert into purchase values (?)").param(order.item()).update();
      try {
        inner.executeWithoutResult(service -> {
          throw new IllegalStateException("of the service");
        });
      } catch (IllegalStateException ignored) {
        // As some code does.
      }
      return "bought";
    }

    @Idempotent(inTransaction = true)
    @PostMapping("/busy")
    ResponseEntity<String> busy(@RequestBody Order order) {
      database.sql("insert into purchase values (?)").param(order.item()).update();
      return ResponseEntity.status(HttpStatus.TOO_MANY_REQUESTS).build();
    }

    @Idempotent
    @PostMapping("/broken")
    String broken() {
      throw new IllegalStateException("after an effect, or before");
    }
  }

  @BeforeAll
  static void start() {
    application =
        new SpringApplication(Shop.class)
            .run("--server.port=0", "--spring.datasource.url=" + Applications.newDatabase());
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    application.close();
  }

  private static HttpRequest request(String path, String key, String type, String body) {
    int port = ((WebServerApplicationContext) application).getWebServer().getPort();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
            .header("Content-Type", type)
            .POST(BodyPublishers.ofString(body));
    return (key.isEmpty() ? request : request.header("Idempotency-Key", key)).build();
  }

  private static HttpResponse<String> post(String path, String key, String body)
      throws IOException, InterruptedException {
    return client.send(request(path, key, "application/json", body), BodyHandlers.ofString());
  }

  private static CompletableFuture<HttpResponse<String>> postAsync(
      String path, String key, String body) {
    return client.sendAsync(request(path, key, "application/json", body), BodyHandlers.ofString());
  }

  private static boolean replayed(HttpResponse<String> response) {
    return response.headers().firstValue("Idempotent-Replayed").isPresent();
  }

  @Test
  void aRepetitionGetsTheResponseOfTheFirstRequest() throws Exception {
    HttpResponse<String> first = post("/orders", "a", "{\"item\": \"hat\", \"count\": 2}");
    HttpResponse<String> again = post("/orders", "a", "{\"item\": \"hat\", \"count\": 2}");

    assertThat(first.statusCode()).isEqualTo(201);
    assertThat(first.body()).contains("\"item\":\"hat\"");
    assertThat(replayed(first)).isFalse();
    assertThat(again.statusCode()).isEqualTo(201);
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(again.headers().firstValue("Location"))
        .isPresent()
        .isEqualTo(first.headers().firstValue("Location"));
    assertThat(again.headers().allValues("Content-Type"))
        .isEqualTo(first.headers().allValues("Content-Type"));
    assertThat(replayed(again)).isTrue();
  }

  @Test
  void anotherRequestNeedsAnotherKey() throws Exception {
    post("/orders", "b", "{\"item\": \"hat\", \"count\": 2}");
    HttpResponse<String> other = post("/orders", "b", "{\"item\": \"hat\", \"count\": 3}");

    assertThat(other.statusCode()).isEqualTo(422);
    assertThat(other.headers().firstValue("Content-Type")).hasValue("application/problem+json");
  }

  @Test
  void aKeyIsRequired() throws Exception {
    assertThat(post("/orders", "", "{}").statusCode()).isEqualTo(400);
  }

  @Test
  void aRefusalIsRepeatedToo() throws Exception {
    HttpResponse<String> first = post("/orders", "c", "{\"item\": \"hat\", \"count\": 101}");
    HttpResponse<String> again = post("/orders", "c", "{\"item\": \"hat\", \"count\": 101}");

    assertThat(first.statusCode()).isEqualTo(409);
    assertThat(first.body()).contains("\"path\":\"/orders\"");
    assertThat(again.statusCode()).isEqualTo(409);
    assertThat(again.body()).contains("\"path\":\"/orders\"");
    assertThat(replayed(again)).isTrue();
  }

  @Test
  void aRequestThatCannotBeReadIsRefused() throws Exception {
    assertThat(post("/orders", "d", "{\"item\":").statusCode()).isEqualTo(400);
    assertThat(post("/orders", "d", "{\"item\":").statusCode()).isEqualTo(400);
  }

  @Test
  void ofManyAtOnceOneHasAnEffect() throws Exception {
    Orders orders = application.getBean(Orders.class);
    CompletableFuture<HttpResponse<String>> first = postAsync("/slow", "e", "");
    orders.slowBegan.await();
    HttpResponse<String> meanwhile = post("/slow", "e", "");
    orders.slowMayEnd.countDown();

    assertThat(meanwhile.statusCode()).isEqualTo(409);
    assertThat(meanwhile.headers().firstValue("Retry-After")).isPresent();
    assertThat(first.join().statusCode()).isEqualTo(200);
    assertThat(post("/slow", "e", "").body()).isEqualTo(first.join().body());
  }

  @Test
  void inATransactionAFailureLeavesNothingBehind() throws Exception {
    String order = "{\"item\": \"shoe\", \"count\": 0}";
    assertThat(post("/purchases", "h", order).statusCode()).isEqualTo(500);
    assertThat(post("/purchases", "h", order).statusCode()).isEqualTo(200);
    assertThat(post("/purchases", "h", order).statusCode()).isEqualTo(200);
    assertThat(purchases("shoe")).isEqualTo(1);
  }

  @Test
  void inATransactionARefusalTakesBackWhatWasWrittenBefore() throws Exception {
    String order = "{\"item\": \"belt\", \"count\": 101}";
    assertThat(post("/purchases", "k", order).statusCode()).isEqualTo(409);
    assertThat(post("/purchases", "k", order).statusCode()).isEqualTo(409);
    assertThat(purchases("belt")).isZero();
  }

  @Test
  void nobodyIsToldThatAllWentWellIfTheTransactionIsRolledBack() throws Exception {
    String order = "{\"item\": \"scarf\", \"count\": 1}";
    assertThat(post("/careless", "l", order).statusCode()).isEqualTo(500);
    assertThat(post("/careless", "l", order).statusCode()).isEqualTo(500);
    assertThat(purchases("scarf")).isZero();
  }

  @Test
  void whoIsToldToAskAgainLaterHasChangedNothing() throws Exception {
    String order = "{\"item\": \"glove\", \"count\": 1}";
    assertThat(post("/busy", "m", order).statusCode()).isEqualTo(429);
    assertThat(post("/busy", "m", order).statusCode()).isEqualTo(429);
    assertThat(purchases("glove")).isZero();
  }

  @Test
  @Large
  void aRequestWithoutAKeyMayBeOfAnyLength() throws Exception {
    String text = "x".repeat(3_000_000);
    assertThat(post("/length", "", text).body()).isEqualTo("3000000");
    assertThat(post("/length", "n", text).statusCode()).isEqualTo(413);
  }

  /** One repetition waits in the database; more would use up the pool. */
  @Test
  void inATransactionRepetitionsWaitForTheFirstOrAreToldThatItRuns() {
    List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
    for (int repetition = 0; repetition < 8; repetition++) {
      all.add(postAsync("/purchases", "i", "{\"item\": \"sock\", \"count\": 1}"));
    }
    assertThat(all)
        .extracting(response -> response.join().statusCode())
        .contains(200)
        .allMatch(status -> status == 200 || status == 409);
    assertThat(all)
        .filteredOn(response -> response.join().statusCode() == 200)
        .extracting(response -> response.join().body())
        .containsOnly("1");
    assertThat(purchases("sock")).isEqualTo(1);
  }

  @Test
  @Large
  void aLockCoversTheTransactionOfARequest() {
    List<CompletableFuture<HttpResponse<String>>> all = new ArrayList<>();
    for (int sale = 1; sale <= 30; sale++) { // more than there are connections
      all.add(postAsync("/sales", "sale " + sale, ""));
    }
    assertThat(all)
        .extracting(response -> response.join().body())
        .doesNotHaveDuplicates()
        .contains("1", "30");
  }

  private static int purchases(String item) {
    return application
        .getBean(JdbcClient.class)
        .sql("select count(*) from purchase where item = ?")
        .param(item)
        .query(Integer.class)
        .single();
  }

  @Test
  void aFormIsARequestLikeAnyOther() throws Exception {
    String type = "application/x-www-form-urlencoded";
    List<String> bodies = new ArrayList<>();
    List<Integer> statuses = new ArrayList<>();
    for (String form : List.of("item=hat", "item=hat", "item=coat")) {
      HttpResponse<String> response =
          client.send(request("/form", "f", type, form), BodyHandlers.ofString());
      bodies.add(response.body());
      statuses.add(response.statusCode());
    }
    assertThat(bodies.get(0)).startsWith("hat ").isEqualTo(bodies.get(1));
    assertThat(statuses).containsExactly(200, 200, 422);
  }

  @Test
  void anUploadIsOneToo() throws Exception {
    String type = "multipart/form-data; boundary=cut";
    List<String> answers = new ArrayList<>();
    for (String picture : List.of("hat", "hat", "coat")) {
      String body =
          "--cut\r\nContent-Disposition: form-data; name=\"picture\"; filename=\"a\"\r\n\r\n"
              + picture
              + "\r\n--cut--\r\n";
      HttpResponse<String> response =
          client.send(request("/upload", "j", type, body), BodyHandlers.ofString());
      answers.add(response.statusCode() == 200 ? response.body() : "" + response.statusCode());
    }
    assertThat(answers.get(0)).startsWith("hat ").isEqualTo(answers.get(1));
    assertThat(answers.get(2)).isEqualTo("422");
  }

  @Test
  void afterAFailureNobodyKnowsAndNothingRunsAgain() throws Exception {
    assertThat(post("/broken", "g", "").statusCode()).isEqualTo(500);
    HttpResponse<String> again = post("/broken", "g", "");
    assertThat(again.statusCode()).isEqualTo(409);
    assertThat(again.body()).contains("The outcome of the request is not known");
  }
}
