package dev.synod.deployment;

import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.deployment.Table.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names of tables and keys in DynamoDB. A key of several parts is one text, with # between
 * them. Each unique column and each sequence has a table of its own.
 *
 * @param system the first part of all names
 */
record DynamodbTables(String system, List<StoredClass> classes) {

  /** The attribute that has the last number of a sequence. */
  static final String LAST = "last";

  private static final String ID = "id";

  DynamodbTables {
    classes = List.copyOf(classes);
  }

  /** The table that a value refers to; null if it is not in this deployment. */
  @Nullable Table target(TableConstraint.Reference reference) {
    return classes.stream()
        .filter(stored -> stored.data().id().equals(reference.target()))
        .map(StoredClass::table)
        .findFirst()
        .orElse(null);
  }

  String name(Table table) {
    return "%s.%s".formatted(Escape.host(system), table.name());
  }

  /** The table of a unique column or a sequence. */
  String name(Table table, TableConstraint constraint) {
    return name(table) + "." + constraint.invariant().id();
  }

  /** The attribute that is the key. */
  String attribute(Table table) {
    return String.join("#", table.key());
  }

  /** The key of the value that the service names. */
  Map<String, Object> key(Table table) {
    return JsonText.object(
        attribute(table), DynamodbRequest.value(Kind.TEXT, bound(table.key(), "")));
  }

  /**
   * The key of the item that belongs to the value of a unique column.
   *
   * @param before the beginning of the names of these values
   */
  Map<String, Object> key(Table table, TableConstraint.Unique unique, String before) {
    return JsonText.object(
        String.join("#", unique.columns()),
        DynamodbRequest.value(Kind.TEXT, bound(unique.columns(), before)));
  }

  /** The key of the only item that a sequence has. */
  Map<String, Object> counter() {
    return JsonText.object(ID, DynamodbRequest.value(Kind.TEXT, LAST));
  }

  String bound(List<String> columns, String before) {
    return columns.stream()
        .map(column -> ":" + before + Escape.parameter(column))
        .collect(Collectors.joining("#"));
  }

  /** All tables by name, with the attribute that is their key; those of a class together. */
  Map<String, String> all(Table table, boolean transactions) {
    Map<String, String> all = new LinkedHashMap<>(Map.of(name(table), attribute(table)));
    if (transactions) {
      table
          .uniques()
          .forEach(unique -> all.put(name(table, unique), String.join("#", unique.columns())));
      table.sequences().forEach(sequence -> all.put(name(table, sequence), ID));
    }
    return all;
  }
}
