package dev.synod.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.InProcessRunner;
import dev.synod.cli.Synod;
import dev.synod.cli.database.Connections;
import dev.synod.mcp.transport.ProtocolServer.Listening;
import dev.synod.testing.Large;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Questions that teams ask, each with the calls that lead to the answer. The test plays an
 * assistant that knows only the question and the texts of the server: it may use no other word.
 */
@TestInstance(Lifecycle.PER_CLASS)
class AssistantQuestionsTest {

  private static final Pattern WORD = Pattern.compile("[a-z][a-z-]+");

  @TempDir private static Path folder;

  private Listening listening;
  private McpSyncClient client;
  private String texts = "";

  /**
   * A call of a tool.
   *
   * @param answer words of the answer
   */
  private record Call(String tool, Map<String, Object> with, String... answer) {}

  private record Question(String text, Call... calls) {
    @Override
    public String toString() {
      return text;
    }
  }

  @BeforeAll
  void connect() throws Exception {
    Files.copy(
        Synod.EXAMPLES.resolve("histories/stale-read.jsonl"), folder.resolve("history.jsonl"));
    listening =
        Servers.withTools(new InProcessRunner(), folder, "synod", Connections.NONE).listen(0);
    client =
        McpClient.sync(HttpClientStreamableHttpTransport.builder(listening.address()).build())
            .requestTimeout(Duration.ofMinutes(2))
            .initializationTimeout(Duration.ofMinutes(2))
            .build();
    client.initialize();
    texts =
        client.getServerInstructions()
            + McpJsonDefaults.getMapper()
                .writeValueAsString(client.listTools().tools())
                .replace("\\n", " ");
  }

  @AfterAll
  void disconnect() {
    client.close();
    listening.close();
  }

  private static Question ask(String text, Call... calls) {
    return new Question(text, calls);
  }

  private static Call call(String tool, Map<String, Object> with, String... answer) {
    return new Call(tool, with, answer);
  }

  private static Call guide(String topic, String... answer) {
    return call("guide", Map.of("topic", topic), answer);
  }

  private static Call prove(String target, Map<String, Object> more, String... answer) {
    Map<String, Object> with = new TreeMap<>(more);
    with.put("target", target);
    with.putIfAbsent("seeds", 3);
    return call("prove", with, answer);
  }

  private static Call design(String requirements, String... answer) {
    return call("design", Map.of("requirements", requirements), answer);
  }

  static List<Question> questions() {
    return List.of(
        ask(
            "We lose orders when a server dies. What do we run in eu-central-1?",
            design(
                """
                system: shop
                regions: [eu-central-1]
                dataClasses:
                  - {id: orders, reads: 200, writes: 50, never: [lost, duplicated, down]}
                """,
                "Feasible",
                "orders",
                "zone failure")),
        ask(
            "Can two regions write carts, eu-west-1 and us-east-1?",
            design(
                """
                system: carts
                regions: [eu-west-1, us-east-1]
                dataClasses:
                  - {id: carts, reads: 800, writes: 300, never: [unavailable]}
                """,
                "Feasible",
                "carts"),
            call(
                "explain",
                Map.of(
                    "requirements",
                    "out/design-carts/given-requirements.yaml",
                    "names",
                    List.of("carts")),
                "region")),
        ask(
            "Two instances ran the nightly job at once, with a lock in Redis that has a replica.",
            guide("distributed-lock", "fencing token", "DistributedLock"),
            prove("lock", Map.of("store", "async", "seeds", 60), "one-holder", "VIOLATED")),
        ask(
            "A customer paid twice after a timeout.",
            guide("idempotency", "Idempotency"),
            prove("idempotency", Map.of(), "holds")),
        ask(
            "A booking needs three services. What if the last one refuses?",
            guide("saga", "compensat"),
            prove("saga", Map.of(), "one-end", "holds")),
        ask(
            "Can a transaction change two databases?",
            guide("two-phase-commit", "commit"),
            prove("commit", Map.of(), "holds")),
        ask(
            "When the warehouse is slow, our retries make it worse.",
            guide("retries-and-timeouts", "budget"),
            prove("calls", Map.of(), "holds")),
        ask(
            "After a burst of requests our service stays slow for minutes.",
            guide("backpressure", "limit"),
            prove("limits", Map.of(), "holds")),
        ask(
            "We recorded history.jsonl. Did clients see old values?",
            call("check", Map.of("history", "history.jsonl"), "VIOLATED")),
        ask(
            "How many of our five nodes may fail, if a majority answers?",
            call("quorum", Map.of("expression", "majority(a, b, c, d, e)"), "2")),
        ask(
            "How many keys of our cache move when we add a node to ten?",
            call(
                "partition",
                Map.of("scheme", "ring", "keys", "zipf:100000", "nodes", 10),
                "moved")),
        ask(
            "Is one node busier than the others if a few keys are hot?",
            call(
                "partition",
                Map.of("scheme", "hash", "keys", "zipf:100000", "nodes", 10),
                "hottest")),
        ask(
            "Does Raft stay correct when clocks are wrong and processes pause?",
            prove("raft", Map.of("faults", "pause,crash=80"), "linearizable", "holds")),
        ask(
            "Can there be two leaders after a network failure?",
            prove("election", Map.of(), "holds")),
        ask(
            "Is it possible for 10 dollars a month that stock is never negative?",
            design(
                """
                system: stock
                regions: [eu-central-1]
                dataClasses:
                  - {id: stock, reads: 500, writes: 40, never: [lost, negative]}
                budget: $10
                """,
                "budget")),
        ask(
            "We only know that we run on Azure. How do we begin?",
            call("init", Map.of("cloud", "azure"), "requirements.yaml", "dataClasses"),
            design("requirements.yaml", "Feasible")),
        ask(
            "Does our design keep its promises when a machine fails?",
            design(
                """
                system: promises
                regions: [eu-central-1]
                dataClasses:
                  - {id: stock, reads: 5, writes: 1, never: [lost, negative]}
                """,
                "Feasible"),
            prove("out/design-promises/design.yaml", Map.of(), "holds")),
        ask(
            "Data of customers must stay in the EU. We run in eu-west-1, too. Where do copies go?",
            call(
                "guide",
                Map.of("topic", "requirements", "question", "data must stay in the EU"),
                "residency"),
            design(
                """
                system: customers
                regions: [eu-west-1, us-east-1]
                dataClasses:
                  - {id: customers, reads: 9, writes: 1, residency: {mustStayIn: [EU]}}
                """,
                "customers")),
        ask(
            "What does it cost if the catalogue is never stale?",
            design(
                """
                system: catalogue
                regions: [eu-central-1]
                dataClasses:
                  - {id: catalogue, reads: 5k, writes: 1, never: [stale]}
                """,
                "/month"),
            call(
                "design",
                Map.of(
                    "folder",
                    "out/stale",
                    "requirements",
                    """
                    system: catalogue
                    regions: [eu-central-1]
                    dataClasses:
                      - {id: catalogue, reads: 5k, writes: 1, staleness: 10s}
                    """),
                "/month")),
        ask(
            "How do we use locks in our Spring Boot service?",
            guide("spring-boot", "(guide `distributed-lock`)", "synod-spring-boot-starter"),
            guide("distributed-lock", "DistributedLock lock")),
        ask(
            "We use ShedLock, and keep our data in MongoDB. How do we move?",
            guide("from-shedlock", "@OnOneInstance", "(guide `spring-boot`)"),
            call("guide", Map.of("topic", "production", "question", "MongoDB"), "createRole")));
  }

  @ParameterizedTest
  @MethodSource("questions")
  @Large
  void questionIsAnsweredWithWhatTheToolsSay(Question question) {
    String known = question.text() + texts;
    for (Call call : question.calls()) {
      assertThat(unknownWords(call.with().toString(), known)).isEmpty();

      CallToolResult result =
          client.callTool(new CallToolRequest(call.tool(), call.with(), Map.of()));

      String text = ((TextContent) result.content().getFirst()).text();
      assertThat(result.isError()).as(text).isNotEqualTo(true);
      assertThat(text + result.structuredContent()).contains(call.answer());
      known += text + result.structuredContent();
    }
  }

  private static Set<String> unknownWords(String text, String known) {
    Set<String> words = words(text);
    words.removeAll(words(known));
    return words;
  }

  private static Set<String> words(String text) {
    return WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
