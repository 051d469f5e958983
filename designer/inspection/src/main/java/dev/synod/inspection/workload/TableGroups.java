package dev.synod.inspection.workload;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes a few groups of many tables. Tables that one transaction writes are a group, and so are
 * parts and what they belong to, and short lists and the one group that refers to them. Of these,
 * the most important stay, and each other one joins the nearest of them by references. What has no
 * reference to any becomes one more group.
 */
final class TableGroups {

  private static final int MOST = 6;

  /** A table with so few rows is a list to choose from, such as of countries. */
  private static final int ROWS_OF_A_LIST = 100;

  /** Tables in which tools note the changes of the schema. */
  private static final Pattern OF_TOOLS =
      Pattern.compile(
          "(.*\\.)?(schema_migrations|ar_internal_metadata|flyway_schema_history|databasechangelog"
              + "|databasechangeloglock|django_migrations|_prisma_migrations|alembic_version"
              + "|schema_version|goose_db_version|knex_migrations(_lock)?|__EFMigrationsHistory)");

  private final Schema schema;
  private final ToDoubleFunction<Table> importance;

  /** The next table on the way to the one that stands for the group. */
  private final Map<String, String> leaders = new TreeMap<>();

  /** The importance of each table that is no part of another, with all its parts. */
  private final Map<String, Double> wholes = new TreeMap<>();

  /** The group of the tables that have nothing to do with the others; empty if there is none. */
  private String others = "";

  /**
   * Tables with the same requirements.
   *
   * @param tables the main one first
   */
  record Group(String name, List<Table> tables) {}

  private TableGroups(Schema schema, ToDoubleFunction<Table> importance) {
    this.schema = schema;
    this.importance = importance;
    schema.tables().forEach(table -> leaders.put(table.name(), table.name()));
  }

  /**
   * The groups, the most important first.
   *
   * @param together tables that open transactions had written
   */
  static List<Group> of(
      Schema schema, ToDoubleFunction<Table> importance, Collection<Set<String>> together) {
    TableGroups groups = new TableGroups(schema, importance);
    groups.joinParts();
    for (Set<String> tables : together) {
      List<String> names = List.copyOf(tables);
      names.forEach(name -> groups.join(names.getFirst(), name));
    }
    groups.joinLists();
    groups.joinNearest();
    return groups.sorted().stream().map(groups::named).toList();
  }

  private String leader(String table) {
    String leader = table;
    for (String next = leaders.get(leader);
        next != null && !next.equals(leader);
        next = leaders.get(leader)) {
      leader = next;
    }
    return leader;
  }

  private void join(String into, String table) {
    leaders.put(leader(table), leader(into));
  }

  /** A part of several others belongs to the one that it is named after, or else to the first. */
  private void joinParts() {
    Map<String, String> parts = new TreeMap<>();
    schema.references().stream()
        .filter(each -> (each.part() || isNamedAfter(each)) && !each.parent().equals(each.table()))
        .sorted(Comparator.comparing(each -> !isNamedAfter(each)))
        .forEach(each -> parts.putIfAbsent(each.table(), each.parent()));
    parts.forEach((part, whole) -> join(whole, part));
    for (Table table : schema.tables()) {
      wholes.merge(leader(table.name()), importance.applyAsDouble(table), Double::sum);
    }
  }

  /** Such as invoice_line after invoice, or order_details after orders. */
  private static boolean isNamedAfter(Reference reference) {
    String parent = reference.parent();
    String one = parent.endsWith("s") ? parent.substring(0, parent.length() - 1) : parent;
    return reference.table().startsWith(one + "_");
  }

  /** A short list that refers to nothing joins the group that refers to it, if only one does. */
  private void joinLists() {
    Map<String, Long> rows = new TreeMap<>();
    schema.tables().forEach(table -> rows.merge(leader(table.name()), table.rows(), Long::sum));
    Map<String, Set<String>> referring = new TreeMap<>();
    for (Reference reference : schema.references()) {
      String child = leader(reference.table());
      String parent = leader(reference.parent());
      if (!child.equals(parent)) {
        referring.computeIfAbsent(parent, name -> new TreeSet<>()).add(child);
        rows.remove(child);
      }
    }
    referring.forEach((list, users) -> {
      // An empty table may become anything.
      long size = rows.getOrDefault(list, 0L);
      if (users.size() == 1 && size > 0 && size <= ROWS_OF_A_LIST) {
        join(users.iterator().next(), list);
      }
    });
  }

  private List<List<Table>> sorted() {
    Map<String, List<Table>> groups = new LinkedHashMap<>();
    schema.tables().stream()
        .filter(table -> !OF_TOOLS.matcher(table.name()).matches())
        .forEach(table ->
            groups.computeIfAbsent(leader(table.name()), leader -> new ArrayList<>()).add(table));
    Map<String, Double> sums = new TreeMap<>();
    groups.forEach(
        (leader, group) -> sums.put(leader, group.stream().mapToDouble(importance).sum()));
    return groups.entrySet().stream()
        .sorted(
            Comparator.comparingDouble(
                (Map.Entry<String, List<Table>> group) -> -sums.getOrDefault(group.getKey(), 0.0)))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Tables that may be lost must not inherit the requirements of their neighbors. */
  private List<List<Table>> setDisposableApart() {
    List<String> disposable =
        sorted().stream()
            .filter(group -> group.stream().noneMatch(Table::kept))
            .map(group -> group.getFirst().name())
            .toList();
    disposable.forEach(table -> join(disposable.getFirst(), table));
    return sorted().stream().filter(group -> group.stream().anyMatch(Table::kept)).toList();
  }

  private void joinNearest() {
    List<List<Table>> groups = setDisposableApart();
    if (groups.size() <= MOST) {
      return;
    }
    Map<String, List<String>> neighbours = neighbours();
    Set<String> kept =
        groups.stream().map(group -> leader(group.getFirst().name())).collect(Collectors.toSet());
    Map<String, String> nearest = new LinkedHashMap<>();
    groups.stream()
        .limit(MOST)
        .map(group -> leader(group.getFirst().name()))
        .forEach(leader -> nearest.put(leader, leader));
    Deque<String> reached = new ArrayDeque<>(nearest.keySet());
    while (!reached.isEmpty()) {
      String group = reached.remove();
      for (String neighbour : neighbours.getOrDefault(group, List.of())) {
        if (kept.contains(neighbour)
            && nearest.putIfAbsent(neighbour, nearest.getOrDefault(group, group)) == null) {
          reached.add(neighbour);
        }
      }
    }
    List<List<Table>> unrelated =
        groups.stream()
            .filter(group -> !nearest.containsKey(leader(group.getFirst().name())))
            .toList();
    // Size says nothing about the importance of an empty table, so a few of them stay apart.
    List<String> alone =
        unrelated.stream()
            .filter(group ->
                unrelated.size() > MOST || group.stream().anyMatch(table -> table.rows() > 0))
            .map(group -> leader(group.getFirst().name()))
            .toList();
    nearest.forEach((group, into) -> join(into, group));
    alone.forEach(group -> join(alone.getFirst(), group));
    others = alone.size() > 1 ? alone.getFirst() : "";
  }

  /** The groups that refer to each other. */
  private Map<String, List<String>> neighbours() {
    Map<String, List<String>> neighbours = new TreeMap<>();
    for (Reference reference : schema.references()) {
      String child = leader(reference.table());
      String parent = leader(reference.parent());
      neighbours.computeIfAbsent(child, group -> new ArrayList<>()).add(parent);
      neighbours.computeIfAbsent(parent, group -> new ArrayList<>()).add(child);
    }
    return neighbours;
  }

  /** A group is named after its most important table, which counts with its parts. */
  private Group named(List<Table> group) {
    List<Table> tables =
        group.stream()
            .sorted(
                Comparator.comparingDouble(
                        (Table table) -> -wholes.getOrDefault(table.name(), -1.0))
                    .thenComparingDouble(table -> -importance.applyAsDouble(table))
                    .thenComparingLong(table -> -table.rows())
                    .thenComparing(Table::name))
            .toList();
    String first = tables.getFirst().name();
    return new Group(leader(first).equals(others) ? "others" : first, tables);
  }
}
