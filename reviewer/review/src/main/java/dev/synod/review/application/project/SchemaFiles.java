package dev.synod.review.application.project;

import dev.synod.core.sql.Tokens;
import dev.synod.design.document.DocumentException;
import dev.synod.review.source.SourceFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads SQL scripts, Liquibase changelogs and MyBatis mappers. Migrations are assumed to run in the
 * order of their paths, with numbers compared by value.
 */
final class SchemaFiles {

  private static final Pattern DEFINITION = Pattern.compile("(?i)table\\s|unique\\s|index\\s");
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern UNDO_FILE =
      Pattern.compile("(?i)^U\\d.*__|(\\b|_)(down|undo|rollback)\\.");
  private static final Pattern UNDO_SECTION =
      Pattern.compile("(?is)--[ /+]*(@undo|(migrate|goose)[: ]down).*");
  private static final Pattern INSERT_LINE = Pattern.compile("(?im)^insert [^;\\n]*+;\\r?$");

  private static final Pattern JAVA_STRING =
      Pattern.compile("(?i)\"\\s*((?:alter|create|drop)\\s(?:[^\"\\\\]++|\\\\.)*+)");
  private static final Pattern POINTCUT =
      Pattern.compile("(?:pointcut|expression)\\s*=\\s*\"([^\"]*)");

  private final List<String> pointcuts = new ArrayList<>();
  private final Set<String> created = new HashSet<>();
  private final Set<String> unreadable = new HashSet<>();
  private final Set<List<String>> renamedColumns = new HashSet<>();
  private final List<Key> keys = new ArrayList<>();
  private final Map<String, String> statements = new TreeMap<>();

  private record Key(String table, String name, Set<String> columns) {
    /** A key without a name gets the default name of MySQL or PostgreSQL. */
    boolean isNamed(String other) {
      String joined = String.join("_", columns);
      return (name.isEmpty() ? Stream.of(joined, table + "_" + joined + "_key") : Stream.of(name))
          .anyMatch(other::equalsIgnoreCase);
    }
  }

  SchemaFiles(List<SourceFile> files) {
    Map<String, SourceFile> ordered = new TreeMap<>();
    files.stream()
        .filter(file -> !UNDO_FILE.matcher(file.name()).find())
        .forEach(file -> ordered.put(sortKey(file.path().toString()), file));
    for (SourceFile file : ordered.values()) {
      try {
        if (file.name().endsWith(".sql")) {
          readSql(INSERT_LINE.matcher(UNDO_SECTION.split(file.text(), 2)[0]).replaceAll(""));
        } else if (file.name().endsWith(".xml")) {
          readXml(file.text());
        } else if (file.name().endsWith(".java")) {
          readMigration(file);
        } else if (file.keys().contains("databaseChangeLog")) {
          file.documents().forEach(document -> readChange(Element.of("", document)));
        }
      } catch (DocumentException damaged) {
        unreadable.addAll(words(BuildModule.text(file)));
      }
    }
  }

  /** Returns a text that orders V2__a before V2_1__a, and both before V10__a. */
  private static String sortKey(String path) {
    return NUMBER
            .matcher(path.replace("__", " "))
            .replaceAll(number -> "0".repeat(Math.max(0, 20 - number.group().length())) + "$0")
        + path;
  }

  static Schema combine(List<SchemaFiles> parts) {
    Map<String, List<Set<String>>> tables = new TreeMap<>();
    Map<String, String> statements = new TreeMap<>();
    parts.forEach(part -> part.created.forEach(table -> tables.put(table, new ArrayList<>())));
    parts.stream()
        .flatMap(part -> part.keys.stream())
        .map(key -> Map.entry(key.table, key.columns))
        .distinct()
        .forEach(key -> tables.getOrDefault(key.getKey(), new ArrayList<>()).add(key.getValue()));
    for (SchemaFiles part : parts) {
      statements.putAll(part.statements);
      tables.keySet().removeAll(part.unreadable);
      tables
          .entrySet()
          .removeIf(table ->
              table.getValue().stream()
                  .flatMap(Set::stream)
                  .anyMatch(
                      column -> part.renamedColumns.contains(List.of(table.getKey(), column))));
    }
    return new Schema(
        tables, statements, parts.stream().flatMap(part -> part.pointcuts.stream()).toList());
  }

  /** Reads the statements in the string literals of a Java migration of Flyway. */
  private void readMigration(SourceFile file) throws DocumentException {
    if (file.name().matches("V\\d\\w*__.*")) {
      JAVA_STRING
          .matcher(file.text().replaceAll("\"\\s*\\+\\s*\"", ""))
          .results()
          .forEach(each -> readSql(each.group(1).replace("\\", "")));
    }
  }

  private void readXml(String text) {
    if (text.contains("<databaseChangeLog")) {
      Element changelog = Element.parse(text);
      unreadable.addAll(changelog.equals(Element.ABSENT) ? words(text) : Set.of());
      readChange(changelog);
    } else if (text.replaceAll("(?s)<!--.*?-->", "").contains("<tx:advice")) {
      POINTCUT.matcher(text).results().forEach(each -> pointcuts.add(each.group(1)));
    } else if (text.contains("<mapper")) {
      Element mapper = Element.parse(text);
      Map<String, String> fragments = new HashMap<>();
      mapper
          .all("sql")
          .forEach(each -> fragments.put(each.value("id"), withoutTags(each, Map.of())));
      Stream.of("select", "insert", "update", "delete")
          .map(mapper::all)
          .flatMap(all -> all)
          .filter(each -> !each.children().isEmpty())
          .forEach(each ->
              statements.put(
                  mapper.value("namespace") + "." + each.value("id"),
                  withoutTags(each, fragments).strip().replaceAll("\\s+", " ")));
    }
  }

  private static String withoutTags(Element tag, Map<String, String> fragments) {
    String body =
        tag.children().stream()
            .map(each -> withoutTags(each, fragments))
            .collect(Collectors.joining(" "));
    return switch (tag.name()) {
      case "" -> tag.text();
      case "selectKey" -> "";
      case "include" -> fragments.getOrDefault(tag.value("refid"), "");
      case "where", "set" -> tag.name() + " " + body.replaceFirst("(?i)^\\s*(and|or)\\s", "");
      case "trim" -> String.join(" ", tag.value("prefix"), body, tag.value("suffix"));
      default -> tag.value("open") + body + tag.value("close");
    };
  }

  private void readChange(Element change) {
    String table = change.value("tableName").toLowerCase(Locale.ROOT);
    String name = change.value("constraintName") + change.value("indexName");
    switch (change.name()) {
      case "createTable", "addColumn" -> {
        created.addAll(change.name().equals("createTable") ? Set.of(table) : Set.of());
        addKey(table, "", columns(change, "primaryKey"));
        columns(change, "unique").forEach(column -> addKey(table, "", Set.of(column)));
      }
      case "addPrimaryKey", "addUniqueConstraint" ->
          addKey(table, name, words(change.value("columnNames")));
      case "createIndex" ->
          addKey(
              table, name, change.value("unique").equals("true") ? columns(change, "") : Set.of());
      case "dropUniqueConstraint", "dropIndex" -> dropKey(table, name);
      case "renameTable" -> unreadable.addAll(words(change.value("newTableName")));
      case "renameColumn" ->
          words(change.value("oldColumnName"))
              .forEach(old -> renamedColumns.add(List.of(table, old)));
      case "sql" -> readSql(change.text() + change.value("sql"));
      case "rollback" -> {}
      default -> change.children().forEach(this::readChange);
    }
  }

  private static Set<String> columns(Element change, String constraint) {
    return words(
        change
            .all("column")
            .filter(each ->
                constraint.isEmpty() || each.child("constraints").value(constraint).equals("true"))
            .map(each -> each.value("name").replaceAll("\\w+\\(", ""))
            .collect(Collectors.joining(",")));
  }

  private static Set<String> words(String text) {
    return Stream.of(text.toLowerCase(Locale.ROOT).split("(?U)\\W+"))
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void addKey(String table, String name, Set<String> columns) {
    if (!columns.isEmpty()) {
      keys.add(new Key(table, name, columns));
    }
  }

  /** Removes one key of that name, from any table if the table is empty. */
  private void dropKey(String table, String name) {
    keys.stream()
        .filter(key -> (table.isEmpty() || key.table.equals(table)) && key.isNamed(name))
        .findFirst()
        .ifPresent(keys::remove);
  }

  private void readSql(String text) {
    if (!DEFINITION.matcher(text).find()) {
      return;
    }
    Tokens sql =
        new Tokens(
            text.replaceAll("\\[(\\w+)]", "$1").replaceAll("\\$\\{[\\w.:-]+}", "_"),
            text.contains("` (") ? Tokens.Syntax.MYSQL : Tokens.Syntax.ROUTINE);
    for (int at = 0; at < sql.size(); at++) {
      if (sql.is(at, "table") && (sql.is(at - 1, "create") || sql.is(at - 1, "alter"))) {
        at = readTable(sql, nameAt(sql, at + 1), sql.is(at - 1, "create"));
      } else if (sql.is(at, "create") && sql.is(at + 1, "unique")) {
        int on = sql.indexOf("on", at);
        at = nameAt(sql, on + 1);
        readKey(sql, sql.name(at), sql.name(on - 1), at);
      } else if (sql.is(at, "drop") && sql.is(at + 1, "index")) {
        at = nameAt(sql, at + 2);
        dropKey(sql.is(at + 1, "on") ? sql.name(nameAt(sql, at + 2)) : "", sql.name(at));
      } else if (sql.isString(at) && sql.at(at).matches("(?s)'\\s*(create|alter)\\s.*")) {
        // Conditional migrations pass their statements to EXECUTE or PREPARE.
        readSql(sql.string(at));
      }
    }
  }

  /** Returns the index of the last part of the name that follows any optional keywords. */
  private static int nameAt(Tokens sql, int from) {
    int at = from;
    while (sql.at(at).matches("if|not|exists|only|column|concurrently|\\.")
        || sql.is(at + 1, ".")) {
      at++;
    }
    return at;
  }

  /** Reads the rest of CREATE TABLE or ALTER TABLE, and returns the index of the last token. */
  private int readTable(Tokens sql, int name, boolean creates) {
    String table = sql.name(name);
    int depth = creates ? -1 : 0;
    int column = name + 2;
    int at = name + 1;
    for (;
        at < sql.size() && !sql.is(at, ";") && !sql.is(at, "create") && !sql.is(at + 1, "table");
        at++) {
      switch (sql.at(at)) {
        case "(" -> depth++;
        case ")" -> depth--;
        case ",", "add", "modify" -> column = depth == 0 ? nameAt(sql, at + 1) : column;
        case "like" -> unreadable.addAll(at == column ? Set.of(table) : Set.of());
        case "constraint", "index", "key" -> {
          if (sql.is(at - 1, "drop")) {
            dropKey(table, sql.name(nameAt(sql, at + 1)));
          }
        }
        case "rename", "change" -> {
          unreadable.addAll(sql.is(at + 1, "to") ? Set.of(sql.name(at + 2)) : Set.of());
          renamedColumns.add(List.of(table, sql.name(nameAt(sql, at + 1))));
        }
        case "primary", "unique", "exclude" -> {
          if (sql.is(at - 1, "drop")) {
            continue;
          }
          int after = sql.at(at + 1).matches("key|index") ? at + 2 : at + 1;
          String key = sql.is(at - 2, "constraint") ? sql.name(at - 1) : "";
          if (at == column || sql.is(column, "constraint") || sql.is(column, "(")) {
            readKey(sql, table, key.isEmpty() ? sql.name(after) : key, at);
          } else {
            addKey(table, key, words(sql.name(column)));
          }
        }
        default -> {}
      }
    }
    if (creates) {
      (sql.is(name + 1, "(") && depth == -1 ? created : unreadable).add(table);
    }
    return at - 1;
  }

  /** Reads the next list of columns. An expression counts as the first column in the expression. */
  private void readKey(Tokens sql, String table, String key, int from) {
    Set<String> columns = new TreeSet<>();
    int at = from;
    while (at < sql.size() && !sql.is(at, "(") && !sql.is(at, ";")) {
      at++;
    }
    while (at + 1 < sql.size() && (sql.is(at, "(") || sql.is(at, ","))) {
      int end = sql.endOfArgument(at + 1);
      IntStream.range(at + 1, end)
          .filter(each -> !sql.is(each + 1, "(") || sql.at(each + 2).matches("\\d+"))
          .mapToObj(sql::name)
          .filter(name -> !name.isEmpty())
          .findFirst()
          .ifPresent(columns::add);
      at = end;
    }
    addKey(table, key, columns);
    if (columns.isEmpty() || !sql.is(at, ")")) {
      unreadable.add(table);
    }
  }
}
