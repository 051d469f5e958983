package dev.synod.deployment.engine.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page calls an invariant enforced only if DynamoDB's statements enforce it. */
@Large
class DynamodbInvariantsTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: kept
          ops: [{id: add, kind: insert, rate: {eu-west-1: 1}}]
        - id: deleted
          ops: [{id: drop, kind: delete, rate: {eu-west-1: 1}}]
        - id: orders
          ops:
            - {id: place, kind: insert, rate: {eu-west-1: 1}}
            - {id: raise, kind: rmw, rate: {eu-west-1: 1}}
          invariants:
            - {id: rule, expr: "%s", type: %s, ops: [place]}
            - {id: positive, expr: rank >= 0, type: lower-bound, ops: [raise]}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          unique(orders.mail)               | unique      | eu-west-1 | true
          unique(orders.mail)               | unique      | us-east-1 | false
          unique(orders.id)                 | unique      | us-east-1 | true
          unique(orders.rank)               | unique      | eu-west-1 | false
          orders.of in kept.id              | foreign-key | eu-west-1 | true
          orders.of in kept.name            | foreign-key | eu-west-1 | false
          no two are alike                  | unique      | eu-west-1 | false
          orders.of in kept.id              | foreign-key | us-east-1 | false
          orders.of in deleted.id           | foreign-key | eu-west-1 | false
          sequence(orders.number)           | sequence    | eu-west-1 | true
          sequence(orders.number)           | sequence    | us-east-1 | false
          total = sum(entries.amount)       | sum         | eu-west-1 | false
          """)
  void whatNoStatementEnforcesIsLeftToTheService(
      String expression, String type, String secondRegion, boolean enforced) {
    String page =
        new Sample(
                "dynamodb",
                "Amazon DynamoDB",
                "",
                Scheme.SINGLE_LEADER,
                2,
                List.of(),
                Sample.machine("a", Role.VOTER),
                new Machines(secondRegion, "b", Role.VOTER, 1))
            .files(REQUIREMENTS.formatted(expression, type))
            .text("dynamodb/operations.md");

    assertThat(page.lines().filter(line -> line.startsWith("| `" + expression + "` |")))
        .singleElement()
        .matches(row -> row.contains("left to the application") != enforced);
  }
}
