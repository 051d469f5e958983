package dev.synod.inspection.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableGroupsTest {

  private static List<List<String>> groups(Schema schema, List<Set<String>> together) {
    return TableGroups.of(schema, Table::rows, together).stream()
        .map(group -> group.tables().stream().map(Table::name).toList())
        .toList();
  }

  @Test
  void partsBelongToTheirWhole() {
    assertThat(groups(Shop.SCHEMA, List.of()))
        .containsExactlyInAnyOrder(
            List.of("orders", "lines"), List.of("customers"), List.of("articles"), List.of("log"));
  }

  @Test
  void tablesOfOneTransactionAreAGroup() {
    assertThat(
            groups(Shop.SCHEMA, List.of(Set.of("orders", "articles"), Set.of("articles", "log"))))
        .containsExactlyInAnyOrder(
            List.of("orders", "articles", "log", "lines"), List.of("customers"));
  }

  @Test
  void aTableBelongsToTheOneThatItIsNamedAfter() {
    Schema schema =
        new Schema(
            List.of(Shop.table("invoice_line"), Shop.table("invoices"), Shop.table("track")),
            List.of(),
            List.of(
                Shop.reference("invoice_line", "track", true),
                Shop.reference("invoice_line", "invoices", false)),
            List.of());

    assertThat(groups(schema, List.of()))
        .containsExactly(List.of("invoices", "invoice_line"), List.of("track"));
  }

  @Test
  void aShortListJoinsTheOnlyGroupThatUsesItAndDoesNotNameIt() {
    Schema schema =
        new Schema(
            List.of(
                new Table("kinds", 6, 1L, List.of(), null, true),
                new Table("countries", 6, 1L, List.of(), null, true),
                Shop.table("pets"),
                Shop.table("vets")),
            List.of(),
            List.of(
                Shop.reference("pets", "kinds", false),
                Shop.reference("pets", "countries", false),
                Shop.reference("vets", "countries", false)),
            List.of());

    assertThat(groups(schema, List.of()))
        .containsExactly(List.of("pets", "kinds"), List.of("vets"), List.of("countries"));
  }

  @Test
  @Large
  void manyTablesAreAFewGroups() {
    List<Table> tables = new ArrayList<>();
    List<Reference> references = new ArrayList<>();
    for (int number = 0; number < 5_000; number++) {
      tables.add(new Table("t" + number, 10_000 - number, 1L, List.of(), null, true));
      if (number >= 10 && number < 4_900) {
        references.add(Shop.reference("t" + number, "t" + number / 10, false));
      }
    }

    Schema schema = new Schema(tables, List.of(), references, List.of());

    List<List<String>> groups = groups(schema, List.of());

    assertThat(groups).hasSize(7);
    assertThat(groups.stream().mapToInt(List::size).sum()).isEqualTo(5_000);
    assertThat(groups)
        .anySatisfy(group -> assertThat(group).contains("t1", "t10", "t100", "t1000"));
    assertThat(groups).anySatisfy(group -> assertThat(group).contains("t4900", "t4999"));
    assertThat(TableGroups.of(schema, Table::rows, List.of()))
        .extracting(TableGroups.Group::name)
        .contains("t1", "others");
  }

  @Test
  void aFewEmptyTablesAreNotLumpedTogether() {
    List<Table> tables =
        IntStream.range(0, 9)
            .mapToObj(number -> new Table("t" + number, 0, 0L, List.of(), null, true))
            .toList();

    assertThat(groups(new Schema(tables, List.of(), List.of(), List.of()), List.of())).hasSize(9);
  }
}
