package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Advisor;
import dev.synod.advisor.database.search.Progress;
import dev.synod.cli.Synod;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.ClassDesign.Survival;
import dev.synod.design.architecture.Configuration;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Recovery;
import dev.synod.design.document.DocumentException;
import dev.synod.design.document.RecordCodec;
import dev.synod.design.document.Resources;
import dev.synod.design.document.YamlNode;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.engines.catalog.EngineCatalogue;
import dev.synod.engines.catalog.EngineConfiguration;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Designs every entry of the engine catalog, and reviews both the design and, where the review has
 * a reader, files that deploy the same. All three must give the same figures and verdicts.
 */
class CatalogAgreementTest {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final JsonNode ENTRIES =
      json(Resources.yaml(CatalogAgreementTest.class, "catalog/entries.yaml"));

  @TempDir private Path directory;

  static Stream<String> ids() {
    return EngineCatalogue.all().stream().map(EngineConfiguration::id);
  }

  @Test
  void everyEntryOfTheCatalogHasACase() {
    assertThat(ENTRIES.propertyNames()).containsExactlyInAnyOrderElementsOf(ids().toList());
  }

  @ParameterizedTest
  @MethodSource("ids")
  @Large
  void designAndReviewAgree(String id) throws IOException, DocumentException {
    assertAgreement(id);
  }

  @Test
  @Large
  void dynamodbHasOneFailoverTime() throws IOException, DocumentException {
    assertAgreement("dynamodb");

    Design hasty = design("dynamodb", "durability: {rtoSeconds: {zone: 3}}");

    assertThat(hasty.design().status()).isEqualTo(Design.Status.INFEASIBLE);
    assertThat(results(deployed(ENTRIES.path("dynamodb")).getFirst())).containsExactly("violated");
  }

  @Test
  @Large
  void aGlobalTableRecoversWithoutAnOperatorOnlyIfTheLastWriteMayWin() throws Exception {
    assertAgreement("dynamodb-global");

    Path plan = deployed(ENTRIES.path("dynamodb-global")).getFirst();
    Path requirements = directory.resolve("requirements.yaml");
    String met = Files.readString(requirements);
    for (String missed :
        List.of(
            met.replace("region: 30", "region: 29"),
            met.replace("semantics: lww", "semantics: reject"),
            met.replace("maxMs: 5000", "maxMs: 0"))) {
      Files.writeString(requirements, missed);
      assertThat(results(plan)).as(missed).containsExactly("holds", "holds", "holds", "violated");
    }
  }

  @Test
  @Large
  void theLossOfSentinelIsKnownOnlyIfACutOffPrimaryStopsWriting() throws Exception {
    JsonNode entry = ENTRIES.path("redis-sentinel");
    requirements("redis-sentinel", entry.path("data").asString());
    Path file = deployed(entry).getFirst();
    String fenced = Files.readString(file);

    Files.writeString(file, fenced.replace("max-lag, \"3\"", "max-lag, \"4\""));
    assertThat(results(file)).containsExactly("violated", "holds");
    Files.writeString(file, fenced.replace("to-write, \"1\"", "to-write, \"0\""));
    assertThat(results(file)).containsExactly("unknown", "holds");
  }

  private List<String> results(Path file) throws IOException {
    return review(file).path("requirements").findValuesAsString("result");
  }

  private void assertAgreement(String id) throws IOException, DocumentException {
    JsonNode entry = ENTRIES.path(id);
    Design design = design(id, entry.path("data").asString());
    assertThat(design.refusals()).isEmpty();
    assertThat(design.undecided())
        .map(each -> each.id())
        .containsExactlyElementsOf(entry.findValuesAsString("undecided"));
    assertThat(Configuration.of(design.deployments().getFirst()).id()).isEqualTo(id);

    List<Path> files = new ArrayList<>(deployed(entry));
    files.add(Files.writeString(directory.resolve("design.yaml"), DesignDocument.write(design)));
    for (Path file : files) {
      JsonNode report = review(file);
      assertFigures(design, report, file.getFileName().toString());
      for (JsonNode check : report.path("requirements")) {
        assertThat(check.path("result").asString())
            .as("%s in %s", check, file.getFileName())
            .isEqualTo("holds");
      }
    }
  }

  private static void assertFigures(Design design, JsonNode report, String file) {
    JsonNode failures = report.path("stores").path(0).path("failures");
    ClassDesign designed = design.classes().getFirst();
    for (Survival survival : designed.survives()) {
      JsonNode failure = failures.path(RecordCodec.word(survival.domain()));
      assertThat(failure.path("loss").asString()).as("%s: %s", file, failure).isEqualTo("none");
      assertThat(failure.path("downtimeSeconds").asDouble(Double.NaN))
          .as("%s in %s: %s", survival, file, failure)
          .isEqualTo(survival.pauseSeconds());
    }
    JsonNode zone = failures.path("zone");
    assertThat(zone.path("loss").asString().equals("none"))
        .as("whether %s loses nothing with a zone: %s", file, zone)
        .isEqualTo(
            designed.survives().stream().anyMatch(each -> each.domain() == FailureDomain.ZONE));
    if (designed.failover() != null && !designed.replication().hasOneCopy()) {
      assertThat(1e3 * zone.path("downtimeSeconds").asDouble(Double.NaN))
          .as("the failover in %s: %s", file, zone)
          .isEqualTo(designed.failover().value());
    }
    Recovery plan = design.recoveryOf(designed);
    if (plan != null) {
      JsonNode failure = failures.path(RecordCodec.word(plan.survives()));
      assertThat(failure.path("lossSeconds").asDouble(0))
          .as("the RPO in %s: %s", file, failure)
          .isEqualTo(plan.rpoSeconds());
      if (plan.needsRestore() && !file.equals("design.yaml")) {
        // Only the requirements give the size of the data, so the figure is not that of the store.
        assertThat(report.path("notes").toString())
            .as("the RTO in %s", file)
            .contains("to take at most " + Formatting.span(plan.rtoSeconds()) + ".");
      } else {
        assertThat(failure.path("downtimeSeconds").asDouble(Double.NaN))
            .as("the RTO in %s: %s", file, failure)
            .isEqualTo(plan.rtoSeconds());
      }
    }
  }

  /** The assumptions are not varied, which would take most of the time and change no figure. */
  private Design design(String id, String data) throws IOException, DocumentException {
    return Advisor.advise(
        RequirementsReader.read(requirements(id, data)), "test", Progress.NONE, 0);
  }

  private Path requirements(String id, String data) throws IOException {
    EngineConfiguration engine =
        EngineCatalogue.all().stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow();
    return Files.writeString(
        directory.resolve("requirements.yaml"),
        """
        {system: shop, %s,
         dataClasses: [{id: orders, engine: %s, reads: 100, writes: 10, %s%s}]}
        """
            .formatted(
                ENTRIES.path(id).path("system").asString(),
                engine.engine(),
                data.contains("storageGb") ? "" : "storageGb: 1, ",
                data));
  }

  private JsonNode review(Path file) throws IOException {
    Path settings =
        Files.writeString(directory.resolve("settings.yaml"), "stores: {orders: '*orders'}");
    Synod.Outcome outcome =
        Synod.run(
            "review",
            file.toString(),
            "--requirements=" + directory.resolve("requirements.yaml"),
            "--settings=" + settings,
            "--format=json");
    assertThat(outcome.status()).as(outcome.err()).isIn(0, 1, 3);
    return JSON.readTree(outcome.out());
  }

  private List<Path> deployed(JsonNode entry) throws IOException {
    if (entry.has("file")) {
      String name = entry.path("file").asString();
      String text = Resources.text(CatalogAgreementTest.class, "catalog/" + name);
      return List.of(Files.writeString(directory.resolve(name), text));
    }
    if (!entry.has("resources")) {
      return List.of();
    }
    ObjectNode plan = JSON.createObjectNode().put("format_version", "1.2");
    for (Map.Entry<String, JsonNode> resource : entry.path("resources").properties()) {
      plan.withArray("resource_changes")
          .addObject()
          .put("address", resource.getKey())
          .put("mode", "managed")
          .put("type", resource.getKey().substring(0, resource.getKey().indexOf('.')))
          .putObject("change")
          .set("after", resource.getValue());
    }
    return List.of(Files.writeString(directory.resolve("plan.json"), plan.toString()));
  }

  private static JsonNode json(YamlNode node) {
    if (node instanceof YamlNode.Mapping mapping) {
      ObjectNode object = JSON.createObjectNode();
      mapping.entries().forEach((key, entry) -> object.set(key, json(entry.value())));
      return object;
    }
    if (node instanceof YamlNode.Scalar scalar) {
      return scalar.text().matches("true|false|\\d+")
          ? JSON.readTree(scalar.text())
          : JSON.getNodeFactory().stringNode(scalar.text());
    }
    ArrayNode array = JSON.createArrayNode();
    node.items().forEach(item -> array.add(json(item)));
    return array;
  }
}
