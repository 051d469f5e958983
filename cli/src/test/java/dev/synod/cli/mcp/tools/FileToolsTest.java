package dev.synod.cli.mcp.tools;

import static dev.synod.cli.mcp.tools.ToolClient.SECRET;
import static dev.synod.cli.mcp.tools.ToolClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.database.Connections;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.document.RecordCodec;
import dev.synod.design.document.YamlWriter;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.Hit;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.rehearsal.configuration.ClusterKind;
import dev.synod.rehearsal.failover.Advice;
import dev.synod.rehearsal.failover.FailoverResult;
import dev.synod.rehearsal.failover.Fault;
import dev.synod.rehearsal.failover.FaultResult;
import dev.synod.rehearsal.failover.FaultResult.Outcome;
import dev.synod.rehearsal.migration.MigrationResult;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The tools for reviews of files, comparisons and rehearsals, on a server without connections. */
class FileToolsTest {

  private static final String REDIS = "services: {db: {image: 'redis:7'}}";
  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - {id: carts, reads: 1, writes: 1, never: [lost]}
      """;

  @TempDir private static Path outside;

  private static Path root;
  private static ToolClient client;

  @BeforeAll
  static void connect() throws IOException {
    root = Files.createDirectories(outside.resolve("project"));
    client = new ToolClient(root, Connections.NONE);
  }

  @AfterAll
  static void disconnect() {
    client.close();
  }

  private static Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void initReadsTracesOnlyInsideTheWorkingDirectory() throws IOException {
    String span =
        """
        {"traceId": "a", "id": "1", "kind": "SERVER", "localEndpoint": {"serviceName": "cart"}}
        """;
    write("traces/zipkin.json", span);
    Files.writeString(outside.resolve("zipkin.json"), span);
    List<String> traces = List.of("traces");

    assertThat(client.error("init", Map.of("traces", List.of("../zipkin.json"), "folder", "cart")))
        .contains("outside the server's working directory");
    assertThat(client.error("init", Map.of("traces", traces, "folder", "cart")))
        .contains("as in rate 100");
    assertThat(
            client
                .result("init", Map.of("traces", traces, "rate", 2.5, "folder", "cart"))
                .path("text")
                .asString())
        .contains("id: cart", "rate: 2.5");
  }

  @Test
  void initReadsSourceOnlyInsideTheWorkingDirectory() throws IOException {
    write(
        "till/src/main/java/Till.java",
        """
        import org.springframework.web.bind.annotation.*;

        @RestController
        class Till {
          @PostMapping("/sales")
          void sell() {}
        }
        """);

    assertThat(client.error("init", Map.of("source", List.of(".."), "folder", "till")))
        .contains("outside the server's working directory");
    assertThat(
            client.answer("init", Map.of("source", List.of("till"), "rate", 7, "folder", "till")))
        .contains("POST /sales", "rate: 7");
  }

  private static Path write(String name, Record result, long seconds) throws IOException {
    return Files.setLastModifiedTime(
        write(name, YamlWriter.write(RecordCodec.write(result))),
        FileTime.fromMillis(seconds * 1_000));
  }

  private static JsonNode review(String path) {
    return client.result("review", Map.of("paths", List.of(path)));
  }

  @Test
  void requirementsTurnRisksIntoViolations() throws IOException {
    write("small/compose.yaml", REDIS);
    write(
        "small/application.properties",
        "spring.data.mongodb.uri=mongodb://app:" + SECRET + "@db/shop?w=0");

    JsonNode risks = review("small");
    JsonNode inline =
        client.result("review", Map.of("paths", List.of("small"), "requirements", REQUIREMENTS));

    assertThat(risks.required("status").asString()).isEqualTo("no-violation-found");
    assertThat(each(risks.required("findings"), "level")).contains("risk");
    assertThat(risks.at("/stores/0/failures/node/loss").isString()).isTrue();
    assertThat(inline.required("status").asString()).isEqualTo("violated");
    assertThat(root.resolve("small").toFile().list()).hasSize(2);
    write("small/requirements.yaml", REQUIREMENTS);
    assertThat(review("small").required("requirements")).isEqualTo(inline.required("requirements"));
  }

  @Test
  void aReviewHasSuspicionsAndReadsNoSourceOutside() throws IOException {
    String code =
        """
        @Service class Fines {
          @Autowired RestTemplate http;
          @Retryable public void fine() { http.postForObject("/charges", 1, Void.class); }
        }
        """;
    Path own = write("code/src/main/java/Fines.java", code);
    Files.createSymbolicLink(
        own.resolveSibling("Link.java"), write("../Hidden.java", code.replace("Fines", "Hidden")));

    JsonNode result = review("code");

    assertThat(result.required("status").asString()).isEqualTo("unknown");
    assertThat(result.required("suspicions").toString())
        .contains("unsafe-retry")
        .doesNotContain("Hidden");
    assertThat(result.required("unreadSource").toString()).contains("Link.java", "outside");
  }

  @Test
  void aReviewThatReadNoFileIsUnknownEvenIfThatIsAccepted() throws IOException {
    write("broken/synod-review.yaml", "accept: [{finding: '*:not-read', reason: known}]");
    write("broken/a/compose.yaml", "services: [");
    assertThat(client.error("review", Map.of("paths", List.of("broken"))))
        .contains("to review. Skipped ");

    write("broken/b/compose.yaml", "services: [");
    assertThat(review("broken").required("status").asString()).isEqualTo("unknown");

    write("broken/compose.yaml", REDIS);
    assertThat(review("broken").required("status").asString()).isEqualTo("no-violation-found");
  }

  @Test
  @Large
  void thePagesOfAReviewHaveAllFindingsOfTheCommand() throws IOException {
    Path file =
        write(
            "large/compose.yaml",
            IntStream.range(0, 8)
                .mapToObj("  db%d: {image: 'postgres:17'}\n"::formatted)
                .collect(Collectors.joining("", "services:\n", "")));
    JsonNode whole =
        JsonMapper.shared().readTree(Synod.run("review", file.toString(), "--json").out());

    JsonNode page = review("large");
    assertThat(page.required("truncated").asString()).contains("stores 8", "offset: ");
    assertThat(page.has("stores")).as("an empty list would mean that there are none").isFalse();
    List<String> findings = new ArrayList<>(each(page.path("findings"), "id"));
    while (page.has("nextOffset")) {
      int offset = page.required("nextOffset").asInt();
      page = client.result("review", Map.of("paths", List.of("large"), "offset", offset));
      findings.addAll(each(page.path("findings"), "id"));
    }

    assertThat(findings).isEqualTo(each(whole.required("findings"), "id"));
    assertThat(client.error("review", Map.of("paths", List.of("large"), "offset", 9_999)))
        .startsWith("offset: found 9999, expected 0 to ");
  }

  @Test
  void filesOutsideAreSkippedWhetherLinkedOrReferenced() throws IOException {
    Path hidden = write("../hidden.yaml", "services: {" + SECRET + ": {image: 'redis:7'}}");
    write("../redis.conf", "appendonly yes");
    write(
        "links/compose.yaml",
        """
        include: [../../hidden.yaml]
        services:
          db:
            image: redis:7
            command: redis-server /etc/redis.conf
            volumes: ['../../redis.conf:/etc/redis.conf']
        """);
    Files.createSymbolicLink(root.resolve("links/compose.prod.yaml"), hidden);
    Files.createSymbolicLink(root.resolve("links/unrelated.bin"), hidden);

    assertThat(review("links").required("skipped"))
        .filteredOn(each -> each.required("reason").asString().contains("outside"))
        .extracting(each -> Path.of(each.required("file").asString()).getFileName().toString())
        .containsExactlyInAnyOrder("compose.prod.yaml", "hidden.yaml", "redis.conf");
  }

  @Test
  void inputsOutsideAreRejected() throws IOException {
    Path hidden = write("../other.yaml", SECRET + ": dataClasses");
    for (String name : List.of("requirements.yaml", "synod-review.yaml", "rehearsal.yaml")) {
      String directory = "linked-" + name;
      Files.createSymbolicLink(
          write(directory + "/compose.yaml", REDIS).resolveSibling(name), hidden);
      assertThat(
              name.startsWith("rehearsal")
                  ? client.error("rehearsal", Map.of("folder", directory))
                  : client.error("review", Map.of("paths", List.of(directory))))
          .contains(name + " is outside the server's working directory");
    }
    write("plain/compose.yaml", REDIS);
    List<String> plain = List.of("plain");
    String measured = REQUIREMENTS + "network: {rtt: {file: ../other.yaml, stat: [avg]}}";
    for (Map<String, ?> arguments :
        List.of(
            Map.of("paths", List.of("..")),
            Map.of("paths", plain, "settings", "../other.yaml"),
            Map.of("paths", plain, "requirements", "../other.yaml"),
            Map.of("paths", plain, "requirements", measured))) {
      assertThat(client.error("review", arguments)).contains("is outside the server's working");
    }
  }

  @Test
  void requirementsInADirectoryCannotNameDataOutside() throws IOException {
    write(
        "far/requirements.yaml",
        REQUIREMENTS + "network: {rtt: {file: ../../other.yaml, stat: [avg]}}");

    assertThat(client.error("design", Map.of("requirements", "far")))
        .contains("is outside the server's working");
  }

  @Test
  void aFileOfArgumentsIsNotExpanded() throws IOException {
    Path arguments = write("arguments.txt", "raft -o " + outside.resolve("escaped"));

    assertThat(client.error("compare", Map.of("protocols", List.of("@" + arguments))))
        .contains("does not start with - or @");
    assertThat(ServerFolder.at(Path.of("")).folder("folder", "@arguments"))
        .isEqualTo("./@arguments");
  }

  @Test
  void withoutConnectionsTheErrorSaysHowToConfigureOne() {
    assertThat(client.error("sagas", Map.of("connection", "shop")))
        .contains("--connection NAME=URL", "SYNOD_CONNECTION_<NAME>", "SYNOD_PASSWORD_<NAME>");
  }

  @Test
  @Large
  void aComparisonHasFiguresAndLeavesTheReportOfADesignAlone() throws IOException {
    write("out/design.yaml", "");

    JsonNode result =
        client.result(
            "compare",
            Map.of(
                "protocols",
                List.of("abd"),
                "regions",
                List.of("eu-west-1"),
                "nodes",
                3,
                "seeds",
                1));

    assertThat(result.at("/protocols/0/guarantees").toString()).contains("linearizable");
    assertThat(result.at("/protocols/0/latencies/0/p99Millis").asDouble()).isPositive();
    assertThat(root.resolve("out/compare-abd/report.html")).isNotEmptyFile();
    assertThat(client.error("compare", Map.of("protocols", List.of("rapht")))).contains("raft");
  }

  @Test
  @Large
  void aRehearsalOfADesignHasViolationsFirstAndBecomesOutdated() throws Exception {
    client.result("design", Map.of("requirements", REQUIREMENTS, "folder", "shop"));
    Path design = root.resolve("shop/design.yaml");
    Files.setLastModifiedTime(design, FileTime.fromMillis(0));
    String hash = DesignDocument.read(design).design().inputHash();
    Map<String, ?> shop = Map.of("folder", "shop");
    assertThat(client.error("rehearsal", shop)).contains("does not start", "sudo synod rehearse");

    write("shop/rehearsal.yaml", rehearsed(hash), 1);
    JsonNode result = client.result("rehearsal", shop);

    assertThat(result.required("outdated").asBoolean()).isFalse();
    assertThat(each(result.required("checks"), "verdict")).containsExactly("violated", "holds");
    assertThat(result.at("/checks/0/explanation").asString()).contains("(truncated; ");
    assertThat(result.at("/faults/0/lostWrites").asInt()).isEqualTo(37);
    write("shop/rehearsal.yaml", rehearsed("of other requirements"), 1);
    assertThat(client.result("rehearsal", shop).required("summary").asString())
        .startsWith("Outdated");
    write("shop/rehearsal.yaml", rehearsed(hash), 1);
    Files.setLastModifiedTime(design, FileTime.fromMillis(2_000));
    assertThat(client.result("rehearsal", shop).required("outdated").asBoolean()).isTrue();
  }

  private static RehearsalResult rehearsed(String hash) {
    Pause pause =
        new Pause(
            "carts",
            4.2,
            5.0,
            null,
            Verdict.HOLDS,
            new RehearsalResult.Target(Hit.PRIMARY, List.of("db-1")),
            new RehearsalResult.Loss(37, 26, Verdict.VIOLATED));
    return new RehearsalResult(
        hash,
        "2026-01-01",
        3,
        List.of(),
        List.of(),
        List.of(
            new RehearsalResult.Instruction(
                "db", "Back up", Verdict.VIOLATED, "log ".repeat(5_000))),
        List.of(new RehearsalResult.Failure("zone a killed", List.of(pause))),
        List.of(
            new RehearsalResult.DataClass(
                "carts",
                9,
                List.of(new RehearsalResult.Finding("linearizable", Verdict.HOLDS, null)))),
        null);
  }

  @Test
  void theMostRecentKindOfRehearsalIsReadUnlessAnotherIsRequested() throws IOException {
    FaultResult kill = new FaultResult(Fault.KILL, Outcome.FAILOVER, 31, 900, 12, null, null);
    Advice advice = new Advice(List.of(new Advice.Change("synchronous_mode", "on", null)), "Safe.");
    write(
        "own/configuration-rehearsal/result.yaml",
        new FailoverResult(
            ClusterKind.PATRONI, 2, List.of(kill), List.of(advice), List.of(), List.of()),
        2);
    List<MigrationResult.StepResult> steps = List.of(new MigrationResult.StepResult("Copy", null));
    write(
        "own/migration-rehearsal/result.yaml",
        new MigrationResult(steps, true, 1.5, 80, null, null, List.of()),
        1);

    JsonNode recent = client.result("rehearsal", Map.of("folder", "own"));
    JsonNode migration = client.result("rehearsal", Map.of("folder", "own", "kind", "migration"));

    assertThat(recent.required("verdict").asString()).isEqualTo("violated");
    assertThat(recent.at("/faults/0/lostWrites").asInt()).isEqualTo(12);
    assertThat(recent.at("/advice/0/changes/0/name").asString()).isEqualTo("synchronous_mode");
    assertThat(recent.required("otherKinds").toString()).isEqualTo("[\"migration\"]");
    assertThat(migration.required("verdict").asString()).isEqualTo("unknown");
    assertThat(migration.required("cutover").propertyNames())
        .containsExactlyInAnyOrder("downtimeSeconds", "acknowledgedWrites");
  }

  @Test
  void aFileThatIsNoResultHasNoVerdict() throws IOException {
    for (String file :
        List.of(
            "rehearsal.yaml",
            "configuration-rehearsal/result.yaml",
            "migration-rehearsal/result.yaml")) {
      for (String text : List.of("venue: town hall", "[1]", "{faults: 7, steps: 7, classes: 7}")) {
        Path written = write("foreign/" + file, text);
        assertThat(client.error("rehearsal", Map.of("folder", "foreign"))).contains(file + ":");
        Files.delete(written);
      }
    }
  }
}
