package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Finding.Detail;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Urgency;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReviewTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [{id: here, zones: [a, b]}]
      dataClasses:
        - {id: orders, reads: 1, writes: 1, never: [lost, duplicated]}
        - {id: carts, reads: 1, writes: 1, durability: {rtoSeconds: {zone: 60}}}
        - {id: visits, reads: 1, writes: 1, durability: {rpoSeconds: {zone: 60}}}
      """;

  private static List<DataClass> dataClasses() throws Exception {
    return read(REQUIREMENTS).dataClasses();
  }

  /** Requirements with one data class that has these keys. */
  static Requirements requirements(String regions, String keys) throws Exception {
    return read(
        "{system: shop, regions: %s, dataClasses: [{id: orders, reads: 1, writes: 1, %s}]}"
            .formatted(regions, keys));
  }

  private static Schema schema(String table) {
    return new Schema(
        List.of(new Schema.Table(table, 1, null, List.of(), null, true)),
        List.of(),
        List.of(),
        List.of());
  }

  private static Requirements read(String text) throws Exception {
    return RequirementsReader.read(
        "x.yaml",
        text.getBytes(StandardCharsets.UTF_8),
        name -> {
          throw new IOException(name);
        });
  }

  @Test
  void aServerIsJudgedByItsOwnDataAndByThoseOfNoServer() throws Exception {
    List<Finding> loses =
        List.of(
            new Finding(
                "check",
                "",
                Danger.ALL_WRITES,
                Outcome.FOUND,
                "",
                "",
                "",
                Detail.NONE,
                Urgency.RISK));
    ReviewedServer database = new ReviewedServer("", "a", schema("orders"), loses);
    ReviewedServer cache = new ReviewedServer("", "b", schema("carts"), loses);
    List<ReviewedServer> all = List.of(database, cache);

    assertThat(database.review(all, dataClasses()).entries().getFirst().classes())
        .containsExactly("orders", "visits");
    assertThat(cache.review(all, dataClasses()).entries().getFirst().classes())
        .containsExactly("visits");
  }

  private static Review review(Danger danger, Detail detail) throws Exception {
    return Review.of(
        List.of(new Finding("check", "", danger, Outcome.FOUND, "", "", "", detail, Urgency.RISK)),
        dataClasses());
  }

  @Test
  void aStandbyLeavesToItsPrimaryWhatOnlyThatKnows() throws Exception {
    Finding unknown =
        new Finding(
            "check",
            "",
            Danger.OUTAGE,
            Outcome.UNKNOWN,
            "",
            "",
            "",
            new Detail.KnownToPrimary(),
            Urgency.RISK);
    ReviewedServer standby = new ReviewedServer("", "a", schema("carts"), List.of(unknown));
    ReviewedServer primary = new ReviewedServer("", "a", schema("carts"), List.of());
    ReviewedServer other = new ReviewedServer("", "b", schema("carts"), List.of());

    assertThat(standby.review(List.of(standby, primary), dataClasses()).status()).isZero();
    assertThat(standby.review(List.of(standby, other), dataClasses()).status()).isEqualTo(3);

    ReviewedServer replica = new ReviewedServer("", "", schema("carts"), List.of(unknown));
    ReviewedServer source = new ReviewedServer("", "", schema("carts"), List.of());
    ReviewedServer stranger = new ReviewedServer("", "", schema("orders"), List.of());
    assertThat(replica.review(List.of(replica, source), dataClasses()).status()).isZero();
    assertThat(replica.review(List.of(replica, stranger), dataClasses()).status()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          never: [lost]                        | LAST_WRITES | FOUND   | 1
          never: [lost]                        | OUTAGE      | FOUND   | 0
          durability: {nodeFailures: 1}        | LAST_WRITES | FOUND   | 1
          durability: {nodeFailures: 1}        | ALL_WRITES  | FOUND   | 1
          durability: {nodeFailures: 1}        | OUTAGE      | FOUND   | 1
          durability: {nodeFailures: 0}        | ALL_WRITES  | FOUND   | 0
          durability: {rpoSeconds: {zone: 5}}  | LAST_WRITES | FOUND   | 3
          durability: {rpoSeconds: {zone: 5}}  | LAST_WRITES | UNKNOWN | 3
          durability: {rpoSeconds: {zone: 5}}  | LAST_WRITES | NONE    | 0
          """)
  void nodeFailuresAndLossesOfUnknownLengthCountInOneZoneToo(
      String keys, Danger danger, Outcome outcome, int status) throws Exception {
    List<DataClass> classes = requirements("[{id: here, zones: [a]}]", keys).dataClasses();
    Finding finding =
        new Finding("check", "", danger, outcome, "", "", "", Detail.NONE, Urgency.RISK);

    assertThat(Review.of(List.of(finding), classes).status()).isEqualTo(status);
  }

  @Test
  void aHarmlessTableDoesNotVouchForHiddenOnes() throws Exception {
    assertThat(review(Danger.ALL_WRITES, new Detail.Tables(List.of("carts"), false)).status())
        .isEqualTo(3);
  }

  @Test
  void aLossViolatesEveryShorterRpo() throws Exception {
    assertThat(review(Danger.LAST_WRITES, new Detail.Loss(30)).violations().getFirst().classes())
        .containsExactly("orders");
    assertThat(review(Danger.LAST_WRITES, new Detail.Loss(90)).violations().getFirst().classes())
        .containsExactly("orders", "visits");
  }

  @ParameterizedTest
  @CsvSource({"orders, 1", "carts, 0", "unnamed, 3"})
  void aTableThatACrashEmptiesIsJudgedByItsOwnClass(String table, int status) throws Exception {
    assertThat(review(Danger.ALL_WRITES, new Detail.Tables(List.of(table), true)).status())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "LAST_WRITES, FOUND, orders, 1",
    "ALL_WRITES, FOUND, orders visits, 1",
    "OUTAGE, FOUND, carts, 1",
    "RULE, FOUND, orders, 1",
    "LIMIT, FOUND, '', 0",
    "LAST_WRITES, UNKNOWN, orders visits, 3",
    "LIMIT, UNKNOWN, '', 0",
    "LAST_WRITES, NONE, orders, 0"
  })
  void aFindingConcernsTheDataThatForbidIt(
      Danger danger, Outcome outcome, String classes, int status) throws Exception {
    Finding finding =
        new Finding(
            "check",
            "cause",
            danger,
            outcome,
            "measured",
            "threshold",
            "mend",
            Detail.NONE,
            Urgency.RISK);

    Review review = Review.of(List.of(finding), dataClasses());

    assertThat(String.join(" ", review.entries().getFirst().classes())).isEqualTo(classes);
    assertThat(review.status()).isEqualTo(status);
  }
}
