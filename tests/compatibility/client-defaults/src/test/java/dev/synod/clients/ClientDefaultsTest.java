package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row of the guide is what the library does, in each version that the row names. */
@Large
@Essential
class ClientDefaultsTest {

  private static final Path GUIDE = Path.of("../../../docs/testing/client-defaults.md");

  private static final List<Class<?>> CHECKS =
      List.of(
          SpringFacts.class,
          ApacheFacts.class,
          JdkFacts.class,
          OkHttpFacts.class,
          ReactorFacts.class,
          FeignFacts.class,
          RetryFacts.class,
          KafkaFacts.class,
          RabbitFacts.class,
          RedisFacts.class,
          MongodbFacts.class,
          AwsFacts.class,
          JdbcFacts.class);

  /** The jar whose version a row states. The other rows state the version of the JDK. */
  private static final Map<String, String> ARTIFACTS =
      Map.ofEntries(
          Map.entry("Spring Boot", "spring-boot"),
          Map.entry("Spring Framework", "spring-web"),
          Map.entry("Apache HttpClient", "httpclient5"),
          Map.entry("OkHttp", "okhttp"),
          Map.entry("Reactor Netty", "reactor-netty-http"),
          Map.entry("Feign", "feign-core"),
          Map.entry("Spring Cloud OpenFeign", "spring-cloud-openfeign-core"),
          Map.entry("Spring Retry", "spring-retry"),
          Map.entry("Resilience4j", "resilience4j-core"),
          Map.entry("Kafka", "kafka-clients"),
          Map.entry("Spring for Kafka", "spring-kafka"),
          Map.entry("Spring AMQP", "spring-rabbit"),
          Map.entry("Lettuce", "lettuce-core"),
          Map.entry("Jedis", "jedis"),
          Map.entry("MongoDB driver", "mongodb-driver-sync"),
          Map.entry("AWS SDK", "sdk-core"),
          Map.entry("HikariCP", "HikariCP"),
          Map.entry("pgjdbc", "postgresql"),
          Map.entry("MySQL Connector/J", "mysql-connector-j"),
          Map.entry("MariaDB Connector/J", "mariadb-java-client"));

  /** The suite runs on each of them. */
  private static final List<String> JDKS = List.of("21", "25");

  private static final Map<String, Method> FACTS = new HashMap<>();
  private static List<ClassPath> classPaths;

  @BeforeAll
  static void findChecks() throws Exception {
    classPaths = ClassPath.all();
    for (Class<?> type : CHECKS) {
      for (Method method : type.getDeclaredMethods()) {
        Fact fact = method.getAnnotation(Fact.class);
        if (fact != null) {
          assertThat(FACTS.put(fact.of() + ": " + fact.when(), method)).isNull();
        }
      }
    }
  }

  @TestFactory
  Stream<DynamicTest> eachRowIsWhatTheLibraryDoes() throws IOException {
    return Row.parse(Files.readAllLines(GUIDE)).stream()
        .flatMap(row ->
            row.versions().stream()
                .filter(version -> !isAnotherJdk(row, version))
                .map(version ->
                    DynamicTest.dynamicTest(
                        version + " of " + row.name(), () -> verify(row, version))));
  }

  private static boolean isAnotherJdk(Row row, String version) {
    String running = Runtime.version().feature() < 25 ? "21" : "25";
    return row.library().equals("JDK") && JDKS.contains(version) && !version.equals(running);
  }

  private static void verify(Row row, String version) throws Throwable {
    Method check = FACTS.get(row.name());
    assertThat(check).as("no check for %s", row.name()).isNotNull();
    ClassPath classPath =
        classPaths.stream()
            .filter(one ->
                row.library().equals("JDK")
                    ? JDKS.contains(version)
                    : one.has(ARTIFACTS.get(row.library()), version))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no " + row.library() + " " + version));
    assertThat(classPath.run(check, "")).as("the default").isEqualTo(row.byDefault());
    String changed = row.setting().isEmpty() ? "" : classPath.run(check, row.setting());
    assertThat(changed).as("the result of the setting").isEqualTo(row.changed());
  }

  @Test
  void eachCheckHasARow() throws IOException {
    assertThat(Row.parse(Files.readAllLines(GUIDE)).stream().map(Row::name))
        .containsAll(FACTS.keySet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          | HikariCP 7.1 | Color | blue | | |                          ; no check for HikariCP: Color
          | HikariCP 7.9 | Pool size | 10 | | |                        ; no HikariCP 7.9
          | HikariCP 7.1 | Pool size | 11 | | |                        ; the default
          | HikariCP 7.1 | Pool size | 10 | maximumPoolSize=20 | 21 |  ; the result of the setting
          | HikariCP 7.1 | Pool size | 10 | | 20 |                     ; the result of the setting
          | HikariCP 7.1 | Pool size | 10 | poolSize=20 | 20 |         ; poolSize does not exist
          | Jedis 8.0 | Connect and read timeouts | 2 s, 2 s | x() | 1 s | ; the setting that the check applies
          | HikariCP | Pool size | 10 | | |                            ; a library and its versions
          | HikariCP 7.1 | Pool size | 10 |                            ; five cells
          """)
  void aRowThatDiffersFromTheLibraryFails(String line, String reason) {
    assertThatThrownBy(
            () -> {
              Row row = Row.parse(line);
              verify(row, row.versions().getFirst());
            })
        .hasMessageContaining(reason);
  }

  @Test
  void theGuidesCodeIsTheExampleThatIsRun() throws IOException {
    String source =
        Files.readString(Path.of("src/test/java/dev/synod/clients/PaymentExampleTest.java"));
    assertThat(Pattern.compile("(?s)```java(.*?)```").matcher(Files.readString(GUIDE)).results())
        .isNotEmpty()
        .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
  }
}
