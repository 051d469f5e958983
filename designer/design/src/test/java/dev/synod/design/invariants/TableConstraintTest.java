package dev.synod.design.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.document.DocumentException;
import dev.synod.design.invariants.TableConstraint.Bound;
import dev.synod.design.invariants.TableConstraint.InWords;
import dev.synod.design.invariants.TableConstraint.Reference;
import dev.synod.design.invariants.TableConstraint.Sequence;
import dev.synod.design.invariants.TableConstraint.Sum;
import dev.synod.design.invariants.TableConstraint.Transition;
import dev.synod.design.invariants.TableConstraint.Unique;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableConstraintTest {

  private static DataClass orders(String keys) throws DocumentException {
    String document =
        "{system: shop, regions: [eu-west-1], dataClasses: [{id: orders, writes: 1, %s}]}"
            .formatted(keys);
    return RequirementsReader.read(
            "requirements.yaml", document.getBytes(StandardCharsets.UTF_8), name -> new byte[0])
        .dataClasses()
        .getFirst();
  }

  private static List<TableConstraint> constraints(String... expressions) throws DocumentException {
    String invariants =
        IntStream.range(0, expressions.length)
            .mapToObj(i ->
                "{id: rule%d, type: unique, ops: [write], expr: '%s'}".formatted(i, expressions[i]))
            .collect(Collectors.joining(", ", "invariants: [", "]"));
    return TableConstraint.of(orders(invariants));
  }

  private static String shown(TableConstraint constraint) {
    return switch (constraint) {
      case Bound bound -> bound.column() + bound.comparison() + bound.limit();
      case Unique unique -> "unique " + unique.columns();
      case Reference reference ->
          "%s to %s of %s"
              .formatted(reference.column(), reference.targetColumn(), reference.target());
      case Sequence sequence -> "sequence " + sequence.column();
      case Sum sum -> "sum " + sum.column();
      case Transition transition ->
          transition.arrows().stream()
              .map(arrow -> arrow.from() + ">" + arrow.to())
              .collect(Collectors.joining(" "));
      case InWords words -> words.reason();
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          unique(orders.email)                     | unique [email]
          unique(email)                            | unique [email]
          unique(orders.room, orders.night)        | unique [room, night]
          unique(o.room, night, room)              | unique [room, night]
          UNIQUE ( tenant , e-mail )               | unique [tenant, e-mail]
          unique("order number", größe)            | unique [order number, größe]
          unique(orders.sequence, in)              | unique [sequence, in]
          stock >= 0                               | stock>=0
          orders.stock>=0 # the shelf              | stock>=0
          0 < price                                | price>0
          price ≥ 0.01                             | price>=0.01
          balance >= -5000000000                   | balance>=-5000000000
          "in-stock" >= 0                          | in-stock>=0
          order-lines.amount > 0                   | amount>0
          sequence <= 9                            | sequence<=9
          0 <= seats <= 100                        | seats>=0; seats<=100
          seats BETWEEN 0 AND 100                  | seats>=0; seats<=100
          stock >= 0 and price > 0                 | stock>=0; price>0
          each orders (orders.age >= 18)           | age>=18
          customer in customers.id                 | customer to id of customers
          orders.line in order-lines.number        | line to number of order-lines
          orders.parent in orders.id               | parent to id of orders
          sequence(number)                         | sequence number
          orders.total = sum(lines.amount)         | sum total
          sum(lines.amount) == total               | sum total
          new -> in-progress → done, new -> closed | new>in-progress in-progress>done new>closed
          transition orders.status: a->b           | a>b
          """)
  @Large
  void expressionsBecomeConstraintsHoweverTheyAreSpelled(String expression, String expected)
      throws DocumentException {
    assertThat(constraints(expression))
        .map(TableConstraintTest::shown)
        .containsExactly(expected.split("; ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          no two users have the same email   | free text (expected a comparison, found "two")
          unique(email                       | expected ")", found the end
          unique()                           | expected a name
          unique(lower(email))               | expected ")", found "("
          unique(email) where deleted = 0    | expected the end of the expression, found "where"
          unique(rooms.id, nights.day)       | columns of one table, found rooms and nights
          stock >= 1,000                     | expected the end
          stock >= 1234567890123456789       | at most 18 integer digits
          customer in customers              | expected table.column
          stock >= 0 or backorder = 1        | no constraint for an expression of this form
          stock >= 0 and unique(sku)         | no constraint for an expression of this form
          not stock < 0                      | no constraint for an expression of this form
          count(orders) <= 100               | no constraint for an expression of this form
          stock-reserved >= 0                | spaces around a minus sign
          orders.stock-1 >= 0                | spaces around a minus sign
          new -> "a$$; DROP TABLE x; --"     | Rename a$$; DROP TABLE x; --:
          new -> "$state"                    | Rename $state:
          "a""b" >= 0                        | Rename a"b:
          unique(tenant, "address.city")     | Rename address.city:
          lines.order in orders.id           | Declare it in data class lines
          """)
  void anythingElseIsNotGuessedAtAndKeepsItsReason(String expression, String reason)
      throws DocumentException {
    assertThat(constraints(expression))
        .singleElement()
        .isInstanceOfSatisfying(
            InWords.class, words -> assertThat(words.reason()).contains(reason));
  }

  @Test
  void aSecondSequenceOrStateMachineIsNotEnforced() throws DocumentException {
    assertThat(constraints("sequence(a)", "sequence(b)", "x -> y", "p -> q"))
        .map(constraint -> constraint instanceof InWords)
        .containsExactly(false, true, false, true);
  }

  @Test
  void neverDuplicatedIsAboutTheKeyWhateverItsColumnsAreCalled() throws DocumentException {
    DataClass data = orders("key: 'shop id, a\"b, in', never: [duplicated]");

    assertThat(TableConstraint.of(data))
        .map(TableConstraintTest::shown)
        .containsExactly("unique " + data.keyColumns());
  }

  @Test
  void theExamplesOfTheReferenceHaveTheFormsThatItStates() throws IOException, DocumentException {
    List<String> rows =
        Files.readAllLines(Path.of("../../docs/reference/invariants.md")).stream()
            .filter(line -> line.startsWith("| `"))
            .toList();

    assertThat(rows).hasSizeGreaterThan(10);
    for (String row : rows) {
      String expression = row.split("`", -1)[1];
      assertThat(constraints(expression).getFirst() instanceof InWords)
          .as(expression)
          .isEqualTo(row.contains("not enforced"));
    }
  }
}
