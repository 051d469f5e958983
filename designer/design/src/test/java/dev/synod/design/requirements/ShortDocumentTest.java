package dev.synod.design.requirements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass.InvariantType;
import dev.synod.design.requirements.DataClass.OperationKind;
import dev.synod.design.requirements.DataClass.PartitionAvailability;
import dev.synod.design.requirements.DataClass.Semantics;
import dev.synod.design.requirements.Requirements.BuiltIn;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Documents as people begin them: short, and in spellings of their own. */
class ShortDocumentTest {

  private static final String SHORT =
      """
      system: shop
      regions: [us-east-1, eu-west-1]
      dataClasses:
        - {id: orders, reads: 200, writes: 50, never: [lost, duplicated]}
        - {id: stock, reads: {us-east-1: 30, eu-west-1: 10}, writes: 40, never: [lost, negative]}
        - {id: carts, reads: 800, writes: 300, never: unavailable}
      """;

  private static Requirements read(String text) throws DocumentException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Requirements read(byte[] bytes) throws DocumentException {
    return RequirementsReader.read(
        "short.yaml",
        bytes,
        name -> {
          throw new IOException("no files here");
        });
  }

  @Test
  void regionsOfACloudNeedOnlyTheirNames() throws Exception {
    Requirements requirements = read(SHORT);

    assertThat(requirements.regions().getFirst().zones())
        .containsExactly("a", "b", "c", "d", "e", "f");
    assertThat(requirements.regions().getLast().residency()).containsExactly("EU");
    assertThat(requirements.network().rtt().inline()).hasSize(2);
    assertThat(requirements.prices()).isNotNull();
    assertThat(requirements.builtIns())
        .extracting(BuiltIn::key)
        .contains("network.rtt", "prices.nodeHour", "regions.zoneAvailability");
    assertThat(requirements.builtIns()).allSatisfy(each -> assertThat(each.source()).isNotEmpty());
  }

  @Test
  void whatTheDocumentSaysGoesBeforeWhatIsBuiltIn() throws Exception {
    Requirements requirements =
        read(
            SHORT
                + """
                network:
                  rtt: {inline: [{from: us-east-1, to: eu-west-1, avgMs: 50}]}
                prices: {nodeHour: 9}
                """);

    assertThat(requirements.network().rtt().inline().getFirst().avgMs()).isEqualTo(50);
    assertThat(requirements.network().rtt().inline()).hasSize(2);
    assertThat(requirements.prices().nodeHour()).isEqualTo(9);
    assertThat(requirements.prices().storageGbMonth()).isPositive();
    assertThat(requirements.builtIns())
        .extracting(BuiltIn::key)
        .doesNotContain("prices.nodeHour")
        .contains("prices.storageGbMonth");
  }

  @Test
  void anAvailabilityThatIsGivenIsNoAssumption() throws Exception {
    Requirements requirements =
        read(SHORT.replace("[us-east-1,", "[{id: us-east-1, zoneAvailability: 99%},"));

    assertThat(requirements.builtIns())
        .filteredOn(each -> each.key().equals("regions.zoneAvailability"))
        .extracting(BuiltIn::regions)
        .containsExactly(List.of("eu-west-1"));
  }

  @Test
  void readsAndWritesAreOperations() throws Exception {
    DataClass orders = read(SHORT).dataClasses().getFirst();

    assertThat(orders.ops())
        .extracting(DataClass.Operation::kind)
        .containsExactly(OperationKind.READ, OperationKind.INSERT);
    assertThat(orders.ops().getFirst().rate())
        .isEqualTo(Map.of("us-east-1", 100.0, "eu-west-1", 100.0));
  }

  @Test
  void whatMustNeverHappenBecomesInvariantsAndBounds() throws Exception {
    List<DataClass> classes = read(SHORT).dataClasses();
    DataClass stock = classes.get(1);
    DataClass carts = classes.get(2);

    assertThat(stock.invariants().getFirst().type()).isEqualTo(InvariantType.LOWER_BOUND);
    assertThat(stock.invariants().getFirst().ops()).containsExactly("write");
    assertThat(stock.durability().rpoSeconds()).isEqualTo(new DataClass.PerDomain(0.0, 0.0));
    assertThat(stock.conflict().semantics()).isEqualTo(Semantics.REJECT);
    assertThat(carts.slo().partitionAvailability()).isEqualTo(PartitionAvailability.EVERY_REGION);
    assertThat(carts.conflict().semantics()).isEqualTo(Semantics.LWW);
  }

  @Test
  void aKeyThatIsGivenStaysAsItIs() throws Exception {
    String text = SHORT.replace("never: unavailable", "never: unavailable, conflict: merge");

    assertThat(read(text).dataClasses().get(2).conflict().semantics()).isEqualTo(Semantics.MERGE);
  }

  @Test
  void numbersHaveUnitsAndWordsHaveAnyLetterCase() throws Exception {
    Requirements requirements =
        read(
            """
            system: shop
            regions: [US-EAST-1, {id: Eu-West-1, zones: [1, 2, 3]}]
            nodes: {availability: 99.9 %, mttrMinutes: 1h, readsPerSecond: 20k}
            assumptionsAllowed: yes
            dataClasses:
              - id: data
                ops:
                  - {id: get, kind: READ, rate: {us-east-1: 5,000, EU-WEST-1: 1,250,000}}
                  - {id: put, kind: write, rate: "300/min", sizeBytes: 2kB}
                conflict: LWW
                staleness: 5s
                slo: {read: 20ms, availability: 99,99%}
                storageGb: 1.5 TB
                durability: {rpoSeconds: {zone: 0, region: 1h}}
            """);
    DataClass data = requirements.dataClasses().getFirst();

    assertThat(requirements.regions())
        .extracting(Requirements.Region::id)
        .containsExactly("us-east-1", "eu-west-1");
    assertThat(requirements.regions().getLast().zones()).containsExactly("1", "2", "3");
    assertThat(requirements.nodes().availability()).isEqualTo(0.999);
    assertThat(requirements.nodes().mttrMinutes()).isEqualTo(60);
    assertThat(data.ops().getFirst().rate())
        .isEqualTo(Map.of("us-east-1", 5_000.0, "eu-west-1", 1_250_000.0));
    assertThat(data.ops().getLast().rate().get("us-east-1")).isEqualTo(2.5);
    assertThat(data.ops().getLast().sizeBytes()).isEqualTo(2_000);
    assertThat(data.staleness().maxMs()).isEqualTo(5_000);
    assertThat(data.slo().read().p99Ms()).isEqualTo(20);
    assertThat(data.slo().availability()).isEqualTo(0.9999);
    assertThat(data.storageGb()).isEqualTo(1_500);
    assertThat(data.durability().rpoSeconds().region()).isEqualTo(3_600);
  }

  @Test
  void aPointThatMayStandBetweenThousandsIsAskedAbout() {
    assertThatExceptionOfType(DocumentException.class)
        .isThrownBy(() -> read(SHORT.replace("reads: 200", "reads: 5.000")))
        .withMessage(
            "short.yaml:4:25: found the string \"5.000\", expected 5 or 5000 (the separator is"
                + " ambiguous)");
  }

  @Test
  void aTabIsNamedAsWhatIsWrong() {
    assertThatExceptionOfType(DocumentException.class)
        .isThrownBy(() -> read("system: shop\nregions:\n\t- us-east-1"))
        .withMessage("short.yaml:3:1: YAML does not allow tabs for indentation; use spaces");
  }

  @Test
  void aSingleZoneCannotKeepWhatMustNotBeLost() throws Exception {
    DataClass ledger =
        read("""
        system: bank
        regions: [westus]
        dataClasses: [{id: ledger, reads: 5, writes: 5, never: [lost, down]}]
        """)
            .dataClasses()
            .getFirst();

    assertThat(ledger.durability().nodeFailures()).isEqualTo(1);
  }

  @Test
  void namesThatDifferInLetterCaseAloneAreDifferentRegions() throws Exception {
    Requirements requirements =
        read(
            """
            system: two
            regions: [{id: EU, zones: [a]}, {id: eu, zones: [a]}]
            network: {rtt: {inline: [{from: EU, to: eu, avgMs: 1}, {from: eu, to: EU, avgMs: 2}]}}
            dataClasses: [{id: data, reads: {EU: 1, eu: 2}}]
            """);

    assertThat(requirements.network().rtt().inline())
        .extracting(Network.Link::to)
        .containsExactly("eu", "EU");
    assertThat(requirements.prices()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "regions: []",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: .inf}]",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: .nan}]",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: '1e999'}]",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: {'*': 1, us-east-1: 5}}]",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: 1, staleness: {maxMs: 5, 200ms}}]",
        "regions: [us-east-1]\ndataClasses: [{id: a, reads: $5}]"
      })
  void whatMakesNoSenseIsAnError(String text) {
    assertThatExceptionOfType(DocumentException.class)
        .isThrownBy(() -> read("system: odd\n" + text))
        .withMessageMatching("(?s).*: (found|unknown key) .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
  @Large
  void theEncodingMakesNoDifference(String charset) throws Exception {
    Requirements plain = read(SHORT);
    byte[] marked = ("\uFEFF" + SHORT).getBytes(Charset.forName(charset));
    byte[] windows = SHORT.replace("\n", "\r\n").getBytes(Charset.forName(charset));

    assertThat(read(marked).dataClasses()).isEqualTo(plain.dataClasses());
    assertThat(read(windows).dataClasses()).isEqualTo(plain.dataClasses());
  }

  @Test
  void allErrorsAreSaidAtOnceWithWhatWasMeant() {
    assertThatExceptionOfType(DocumentException.class)
        .isThrownBy(() ->
            read(
                """
                system: shop
                regions: [us-east-1, eu-wset-1]
                dataClases: []
                dataClasses:
                  - {id: orders, reads: 5m, writes: 50, nevr: [lost]}
                  - {id: stock, reads: {us-esat-1: 30}, never: [oversold]}
                  - {id: carts}
                """))
        .withMessage(
            """
            short.yaml:2:22: unknown region "eu-wset-1"; did you mean "eu-west-1"?
            short.yaml:3:1: unknown key "dataClases"; did you mean "dataClasses"? Valid choices: \
            apiVersion, system, regions, network, nodes, prices, clockSkewBoundMs, clockDriftPpm, \
            dataClasses, services, transactions, incidents, ...
            short.yaml:5:25: found the string "5m", expected a number >= 0 and <= \
            10000000, such as 500, 5k or 300/min
            short.yaml:5:41: unknown key "nevr"; did you mean "never"? Valid choices: id, \
            description, \
            reads, writes, never, ops, invariants, consistency, conflict, staleness, slo, \
            durability, ...
            short.yaml:6:25: unknown region "us-esat-1"; did you mean "us-east-1"? Valid choices: \
            us-east-1, eu-wset-1
            short.yaml:6:49: unknown value "oversold"; expected one of lost, stale, duplicated, \
            negative, down, unavailable
            short.yaml:7:5: the data class has no operations; add reads and writes, or ops\
            """);
  }

  @Test
  void anUpdateThatOnlyCompensatesCannotMakeAQuantityNegative() throws Exception {
    String text =
        """
        system: s
        regions: [us-east-1]
        dataClasses:
          - id: rooms
            never: [negative]
            ops: [{id: reserve, kind: rmw, rate: 1}, {id: release, kind: rmw, rate: 1}]
          - {id: bookings, writes: 1}
        transactions:
          - id: book
            isolation: none
            atomicity: required
            steps: [{to: rooms.reserve, compensate: rooms.release}, {to: %s, pivot: true}]
        """;

    assertThat(read(text.formatted("bookings.write")).dataClasses().getFirst().invariants())
        .singleElement()
        .satisfies(bound -> assertThat(bound.ops()).containsExactly("reserve"));
    assertThat(read(text.formatted("rooms.release")).dataClasses().getFirst().invariants())
        .singleElement()
        .satisfies(bound -> assertThat(bound.ops()).containsExactly("reserve", "release"));
  }

  @Test
  void fewBuiltInRoundTripsAreListedAndManyAreDescribed() throws Exception {
    String many =
        "us-east-1, eu-west-1, us-east-2, us-west-2, eu-central-1, "
            + "ap-southeast-1, ap-southeast-2, ap-northeast-1]";

    assertThat(roundTrips(SHORT)).contains("us-east-1 to eu-west-1", "eu-west-1 to us-east-1");
    assertThat(roundTrips(SHORT.replace("us-east-1, eu-west-1]", many)))
        .containsPattern("[0-9.]+ to [0-9.]+ ms for the pairs of regions")
        .endsWith("lists each pair)")
        .hasSizeLessThan(300);
  }

  private static String roundTrips(String text) throws DocumentException {
    return read(text).builtIns().stream()
        .filter(each -> each.key().equals("network.rtt"))
        .findFirst()
        .orElseThrow()
        .statement();
  }
}
