package dev.synod.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Design.Status;
import dev.synod.testing.Large;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Aggregates and searches run in the team's SQL database if they are small or measured. */
@Large
class SmallQueriesTest {

  private static Design design(String have, String keys, String query) throws Exception {
    return Examples.decide(
        Examples.read(
            """
            system: blog
            regions: [us-east-1]
            engines: {have: [%s]}
            dataClasses:
              - {id: posts, %s, ops: [{id: add, kind: insert, rate: 2}, {id: query, %s}]}
            """
                .formatted(have, keys, query)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storageGb: 2   | kind: aggregate, rate: 10
          storageGb: 5   | kind: search, rate: 5
          storageGb: 900 | kind: aggregate, rate: 1, durationMs: 400
          """)
  void aSmallOrMeasuredQueryIsPartOfTheLoad(String keys, String query) throws Exception {
    Design design = design("PostgreSQL", keys, query);

    assertThat(design.design().status()).isEqualTo(Status.FEASIBLE);
    assertThat(design.classes().getFirst().workload())
        .anyMatch(each -> each.operation().equals("query"));
    assertThat(design.assumptions())
        .filteredOn(Assumption::isNotice)
        .anyMatch(each -> each.statement().contains("`posts.query` runs in the database"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PostgreSQL | storageGb: 900                  | kind: aggregate, rate: 1
          PostgreSQL | storageGb: 2                    | kind: aggregate, rate: 5k
          PostgreSQL | storageGb: 2, slo: {read: 10ms} | kind: aggregate, rate: 1
          PostgreSQL | storageGb: 2                    | kind: aggregate, rate: {moon: 1}
          Cassandra  | storageGb: 2                    | kind: aggregate, rate: 1
          """)
  void anyOtherQueryIsUndecided(String have, String keys, String query) throws Exception {
    Design design = design(have, keys, query);

    assertThat(design.design().status()).isEqualTo(Status.PARTIAL);
    assertThat(design.undecided()).anyMatch(each -> each.id().equals("posts.query"));
  }
}
