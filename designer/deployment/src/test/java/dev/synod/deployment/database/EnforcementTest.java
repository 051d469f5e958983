package dev.synod.deployment.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invariant counts as enforced only if the generated files cover what it is about. */
@Large
class EnforcementTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - {id: users, writes: 1}
        - {id: lines, writes: 1}
        - id: orders
          ops: [{id: place, kind: insert, rate: 1}, {id: pay, kind: rmw, rate: 1}]
          invariants:
            - {id: rule, expr: "%s", type: unique, ops: [place, pay]}
            - {id: flow, expr: new -> paid, type: transition, ops: [pay]}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql      | unique(o.email)          | true
          postgresql      | unique(users.email)      | false
          postgresql      | users.credit >= 0        | false
          postgresql      | orders.buyer in users.id | true
          postgresql      | lines.buyer in users.id  | false
          postgresql      | unique(room, state)      | true
          mongodb         | unique(room, state)      | true
          mongodb-sharded | unique(room, night)      | true
          mongodb-sharded | unique(room, state)      | false
          """)
  void rowsOfOtherClassesAndUncheckedUpdatesAreLeftToTheApplication(
      String configuration, String expression, boolean enforced) {
    String page =
        new Sample(
                configuration,
                configuration,
                "8",
                Scheme.SINGLE_LEADER,
                1,
                List.of(),
                Sample.machine("a", Role.PRIMARY))
            .files(REQUIREMENTS.formatted(expression))
            .text(configuration + "/operations.md");

    assertThat(page.lines().filter(line -> line.startsWith("| `" + expression + "` |")))
        .singleElement()
        .matches(row -> row.contains("**not enforced**") != enforced);
  }
}
