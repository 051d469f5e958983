package dev.synod.review.callgraph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.design.requirements.Service;
import dev.synod.design.requirements.Transaction;
import dev.synod.engines.catalog.UnsupportedEngine;
import dev.synod.engines.component.ComponentProduct;
import dev.synod.inspection.traces.TracedRequirements;
import dev.synod.inspection.traces.TracedSystem.Keys;
import dev.synod.review.application.SourceReview;
import dev.synod.review.discovery.Discovery;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
class SourceSystemTest {

  private static final String PREAMBLE =
      """
      package shop;
      import jakarta.persistence.*;
      import java.util.*;
      import java.util.concurrent.*;
      import org.springframework.data.jpa.repository.JpaRepository;
      import org.springframework.scheduling.annotation.*;
      import org.springframework.stereotype.Service;
      import org.springframework.transaction.annotation.*;
      import org.springframework.web.bind.annotation.*;
      import org.springframework.web.client.RestTemplate;
      @Entity class Customer { @Id @GeneratedValue Long id; String email; Date joined; }
      @Entity class Book { @Id String isbn; Customer owner; }
      interface Customers extends JpaRepository<Customer, Long> {
        Customer findByEmailIgnoreCase(String email);
        List<Customer> findByJoinedBefore(Date day);
      }
      interface Books extends JpaRepository<Book, String> {
        List<Book> findByOwnerId(long owner);
        Book findByIsbn(String isbn);
      }
      """;
  private static final String STOCK =
      """
      @RestController class Items {
        @GetMapping("/items") public void all() {}
        @GetMapping("/items/{id}") public void one(long id) {}
      }
      """;

  @TempDir private Path folder;

  private void write(String path, String text) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), text);
  }

  private void service(String name, String source) throws IOException {
    write(name + "/src/main/java/Api.java", PREAMBLE + source);
  }

  private void shop(String members) throws IOException {
    service(
        "shop",
        """
        @RestController class Api {
          Customers customers; Books books; RestTemplate http = new RestTemplate();
        """
            + members
            + "}");
  }

  private Requirements derived() throws Exception {
    SourceReview review =
        SourceReview.of(Discovery.sources(List.of(folder), path -> false, path -> true));
    write(
        "requirements.yaml",
        TracedRequirements.text(
            "", "test", List.of(), new SourceSystem(review).declared(222, Keys.NONE).described()));
    return RequirementsReader.read(folder.resolve("requirements.yaml"));
  }

  private static Service.Endpoint endpoint(Requirements system, String name) {
    return system.services().stream()
        .flatMap(service ->
            service.endpoints().stream().filter(each -> service.nameOf(each).equals(name)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not in " + system.services()));
  }

  private static List<String> calls(Requirements system, String name) {
    return endpoint(system, name).allCalls().stream().map(Service.Call::to).toList();
  }

  @Test
  void workThatNobodyAwaitsIsAsyncAndAwaitedWorkBlocks() throws Exception {
    service("stock", STOCK);
    shop(
        """
          Mailer mailer;
          @PostMapping("/a") public void a() { mailer.send(); }
          @PostMapping("/b") public void b() { mailer.send(); }
          @PostMapping("/c") public void c() { mailer.send().join(); }
          @PostMapping("/d") public void d() { CompletableFuture.runAsync(() -> books.count()); }
        }
        @Service class Mailer {
          Customers customers; RestTemplate http = new RestTemplate();
          @Async public CompletableFuture<Void> send() {
            customers.count();
            http.getForObject("http://stock/items", String.class);
            return CompletableFuture.completedFuture(null);
          }
        """);

    Requirements system = derived();

    for (String caller : List.of("shop.post-a", "shop.post-b")) {
      assertThat(calls(system, caller)).isEmpty();
      assertThat(endpoint(system, caller).enqueues())
          .extracting(Service.Call::to)
          .containsExactly("shop.mailer-send");
    }
    assertThat(calls(system, "shop.mailer-send"))
        .containsExactly("Customer.select", "stock.get-items")
        .isEqualTo(calls(system, "shop.post-c"));
    assertThat(endpoint(system, "shop.post-d").enqueues()).hasSize(1);
    assertThat(folder.resolve("requirements.yaml")).content().doesNotContain("optional");
  }

  @ParameterizedTest
  @CsvSource({
    "spring-boot-starter-amqp, RabbitMQ",
    "spring-cloud-starter-stream-rabbit, RabbitMQ",
    "spring-boot-starter-artemis, ActiveMQ",
    "spring-boot-starter-pulsar, Pulsar",
    "jnats, NATS",
    "spring-cloud-aws-starter-sqs, Amazon SQS",
    "sns, Amazon SNS",
    "amazon-kinesis-client, Amazon Kinesis",
    "spring-cloud-gcp-starter-pubsub, Pub/Sub",
    "azure-messaging-servicebus, Azure Service Bus",
    "spring-boot-starter-data-elasticsearch, Elasticsearch"
  })
  void theTeamHasTheProductsInItsBuild(String artifact, String product) throws Exception {
    service("stock", STOCK);
    write("stock/build.gradle", "dependencies {\n implementation 'a:%s'\n}".formatted(artifact));

    assertThat(derived().givenEngines().have()).containsExactly(product);
    assertThat(
            UnsupportedEngine.named(product) != null || ComponentProduct.named(product).isPresent())
        .as("the designer knows the product")
        .isTrue();
  }

  @Test
  void anImportShowsABroker() throws Exception {
    service("stock", STOCK);
    write("stock/src/main/java/B.java", "import org.springframework.amqp.core.Queue; class B {}");

    assertThat(derived().givenEngines().have()).containsExactly("RabbitMQ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          String base = "http://stock";                            | stock.get-items-id | false
          static String base = "lb://stock";                       | stock.get-items-id | false
          @Value("${stock.url:http://stock:8080}") String base;    | stock.get-items-id | false
          @Value("${STOCK_URL}") String base;                      | stock.get-items-id | true
          final String base = "http://gateway/api/stock";          | stock.get-items-id | true
          final String base = "http://edge.shop.svc:80/stock";     | stock.get-items-id | true
          final String base = "http://twin";                       | twin.get-items-id  | false
          final String base = "http://localhost:9000";             | Api.get-show       | false
          String base = "https://supplier.example.com/stock";      | Api.get-show       | false
          """)
  void aCallReachesASiblingUnlessItsHostIsPublicOrItsRouteAmbiguous(
      String field, String target, boolean guessed) throws Exception {
    service("stock", STOCK);
    service("twin", STOCK);
    service("gateway", "@RestController class F { @GetMapping(\"/down\") public void down() {} }");
    shop(
        field
            + """
            @GetMapping("/show") public void show(long id) {
              http.getForObject(base + "/items/" + id, String.class);
            }
            """);

    Requirements system = derived();

    assertThat(calls(system, "shop.get-show")).containsExactly(target);
    assertThat(system.guessed().contains("shop.get-show.calls")).isEqualTo(guessed);
  }

  @Test
  void ratesFollowTheKindOfEndpointAndAreMarked() throws Exception {
    shop(
        """
        @GetMapping("/books") public void list() { books.findAll(); }
        @PostMapping("/search") public void search() { books.findAll(); }
        @PostMapping("/books") public void add() { books.save(new Book()); }
        @PutMapping("/books") public void edit() {}
        @PostMapping("/people") public void join() { customers.save(new Customer()); }
        @PostMapping("/sign-up") public void start() {}
        """);

    Requirements system = derived();

    assertThat(system.services().getFirst().endpoints())
        .extracting(Service.Endpoint::id, Service.Endpoint::perSecond)
        .containsExactlyInAnyOrder(
            tuple("get-books", 100.0),
            tuple("post-search", 100.0),
            tuple("post-books", 10.0),
            tuple("put-books", 10.0),
            tuple("post-people", 1.0),
            tuple("post-sign-up", 1.0));
    assertThat(system.guessed()).filteredOn(each -> each.endsWith(".rate")).hasSize(6);
  }

  @Test
  void eachOtherGuessIsMarked() throws Exception {
    write("shop/build.gradle", "dependencies {\n runtimeOnly 'org.postgresql:postgresql'\n}");
    shop(
        """
        @Scheduled(cron = "${unknown}") public void report() {
          for (Book book : books.findAll()) { http.put("https://chat.invalid/", book); }
        }
        @Scheduled(fixedRate = 5000) public void count() { books.count(); }
        """);

    assertThat(derived().guessed())
        .containsExactlyInAnyOrder(
            "shop.api-report.every",
            "shop.api-report.calls",
            "Api.external",
            "Api.put-report.latencyMs",
            "Book.never",
            "engines.have",
            "regions");
  }

  @Test
  void queriesGiveTheirKeys() throws Exception {
    shop(
        """
        @GetMapping("/a") public void a() {
          customers.findById(1L);
          customers.findByEmailIgnoreCase("");
          customers.findByJoinedBefore(null);
          books.findByOwnerId(1);
          books.findByIsbn("");
        }
        """);

    Requirements system = derived();

    assertThat(system.dataClasses())
        .flatExtracting(DataClass::ops)
        .extracting(DataClass.Operation::id, DataClass.Operation::key)
        .containsExactly(
            tuple("select", List.of()),
            tuple("select-by-owner", List.of("owner")),
            tuple("select", List.of()),
            tuple("select-by-email", List.of("email")));
    assertThat(system.dataClass("Book").orElseThrow().key()).isEqualTo("isbn");
  }

  @Test
  void writesToSeveralTablesInOneRunAreATransaction() throws Exception {
    shop(
        """
        void both() { customers.save(new Customer()); books.save(new Book()); }
        @PostMapping("/a") @Transactional public void lend() { both(); }
        @PostMapping("/b") @Transactional public void same() { both(); }
        @PostMapping("/c") @Transactional(isolation = Isolation.SERIALIZABLE)
        public void strict() { both(); }
        @PostMapping("/d") public void loose() { customers.deleteAll(); books.deleteAll(); }
        @PostMapping("/e") @Transactional public void either(boolean b) {
          if (b) { customers.deleteAll(); } else { books.deleteAll(); }
        }
        """);

    List<Transaction> transactions = derived().transactions();

    assertThat(transactions)
        .extracting(Transaction::isolation)
        .containsExactlyInAnyOrder(Transaction.Isolation.NONE, Transaction.Isolation.SERIALIZABLE);
    assertThat(transactions.getFirst().allSteps())
        .extracting(Transaction.Call::to)
        .containsExactly("Customer.insert", "Book.insert");
  }

  @Test
  void aSystemBeyondTheLimitsStillGivesValidRequirements() throws Exception {
    String route =
        """
        @PostMapping("/r%1$s") @Transactional public void r%1$s() {
          jdbc.update("delete from t%1$s where c%1$s = ?");
          jdbc.update("delete from wide where c%1$s = ?");
          CompletableFuture.runAsync(() -> jdbc.update("delete from t%1$s where d = ?"));
        }
        """;
    shop(
        "org.springframework.jdbc.core.JdbcTemplate jdbc;"
            + IntStream.range(0, 300).mapToObj(route::formatted).collect(Collectors.joining()));

    Requirements system = derived();

    assertThat(system.dataClasses()).hasSize(64);
    assertThat(system.transactions()).isNotEmpty();
  }

  @Test
  void theCallsOfAHandlerAndTheTopicOfAnOutboxAreKept() throws Exception {
    shop(
        """
        dev.synod.patterns.task.Tasks<Book> tasks;
        dev.synod.kafka.KafkaOutbox<String, String> outbox;
        @Bean dev.synod.patterns.task.Tasks<Book> charges(dev.synod.patterns.task.TaskQueues all) {
          return all.of("charge", Book.class, (book, task) -> http.put("https://bank/pay", book));
        }
        @PostMapping("/buy") @Transactional public void buy(Book book) {
          tasks.add(book.isbn, books.save(book));
          outbox.send(book.isbn, new ProducerRecord<>("sold", book.isbn));
        }
        @KafkaListener(topics = "sold") public void count(String isbn) { books.findByIsbn(isbn); }
        """);

    Requirements system = derived();

    assertThat(endpoint(system, "shop.post-buy").enqueues())
        .extracting(Service.Call::to)
        .containsExactly("shop.task-charge", "shop.sold-publish");
    assertThat(calls(system, "shop.task-charge")).containsExactly("Api.put-charges");
  }
}
