package dev.synod.deployment;

import dev.synod.deployment.Table.Column;
import dev.synod.deployment.Table.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One request to DynamoDB for one item, as the API has it. Attributes are named by {@code #}. */
final class DynamodbRequest {

  private final String table;
  private final Map<String, Object> parts = new LinkedHashMap<>();
  private final Map<String, Object> names = new LinkedHashMap<>();
  private final Map<String, Object> values = new LinkedHashMap<>();
  private final List<String> sets = new ArrayList<>();
  private final List<String> conditions = new ArrayList<>();

  DynamodbRequest(String table) {
    this.table = table;
  }

  /** The item that it is about. */
  DynamodbRequest key(Map<String, Object> key) {
    parts.put("Key", key);
    return this;
  }

  /** The new item. */
  DynamodbRequest item(Map<String, Object> item) {
    parts.put("Item", item);
    return this;
  }

  DynamodbRequest with(String part, Object value) {
    parts.put(part, value);
    return this;
  }

  /** How an expression names an attribute. */
  String name(String attribute) {
    String name = "#" + Escape.parameter(attribute);
    names.put(name, attribute);
    return name;
  }

  /** How an expression names a value. */
  String value(String name, Map<String, Object> value) {
    values.put(":" + name, value);
    return ":" + name;
  }

  /** Changes an attribute. */
  DynamodbRequest set(String change) {
    sets.add(change);
    return this;
  }

  /** Refuses the request unless this holds. */
  DynamodbRequest condition(String condition) {
    conditions.add(condition);
    return this;
  }

  /** Sets an attribute to a value with a name. */
  DynamodbRequest set(String attribute, String name, Map<String, Object> value) {
    return set(name(attribute) + " = " + value(name, value));
  }

  /** Refuses the request unless an attribute has a value. */
  DynamodbRequest expect(String attribute, String name, Map<String, Object> value) {
    return condition(name(attribute) + " = " + value(name, value));
  }

  /** Refuses the request unless the item has an attribute. */
  DynamodbRequest ifExists(String attribute) {
    return condition("attribute_exists(%s)".formatted(name(attribute)));
  }

  /** Refuses the request if the item has an attribute. */
  DynamodbRequest ifAbsent(String attribute) {
    return condition("attribute_not_exists(%s)".formatted(name(attribute)));
  }

  /** A text or a number, with {@code :name} for a value that the service binds. */
  static Map<String, Object> value(Kind kind, String text) {
    return switch (kind) {
      case TEXT, STATE, VALUE -> JsonText.object("S", text);
      case NUMBER, SCORE, DECIMAL, TIME, VERSION -> JsonText.object("N", text);
    };
  }

  /** The value of a column that the service binds. */
  static Map<String, Object> bound(Column column) {
    return value(column.kind(), ":" + Escape.parameter(column.name()));
  }

  Map<String, Object> parameters() {
    Map<String, Object> all = JsonText.object("TableName", table);
    all.putAll(parts);
    if (!sets.isEmpty()) {
      all.put("UpdateExpression", "SET " + String.join(", ", sets));
    }
    if (!conditions.isEmpty()) {
      all.put("ConditionExpression", String.join(" AND ", conditions));
    }
    if (!names.isEmpty()) {
      all.put("ExpressionAttributeNames", names);
    }
    if (!values.isEmpty()) {
      all.put("ExpressionAttributeValues", values);
    }
    return all;
  }
}
