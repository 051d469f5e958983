package dev.synod.deployment;

import static dev.synod.deployment.DynamodbRequest.bound;
import static dev.synod.deployment.DynamodbRequest.value;
import static dev.synod.deployment.JsonText.object;

import dev.synod.deployment.EngineFiles.Call;
import dev.synod.deployment.Table.Column;
import dev.synod.deployment.Table.Kind;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests of each operation. What has to stay in step with a value, such as the item that
 * keeps its address unique, changes in the same transaction.
 *
 * @param tables all tables, with their names in DynamoDB
 * @param transactions whether several items can change together; in global tables they cannot
 */
record DynamodbCalls(DynamodbTables tables, boolean transactions) {

  /** The attribute by which DynamoDB deletes items. */
  static final String EXPIRES = "expires";

  private static final String OLD = "old_";

  Call of(Table table, Operation operation, boolean near) {
    return switch (operation.kind()) {
      case READ ->
          new Call(
              "json",
              JsonText.of(object("GetItem", read(table, !near).parameters())),
              near
                  ? "from any copy, which may be behind"
                  : "with every write that was acknowledged",
              "No item: there is no such key.");
      case DELETE -> delete(table);
      case INSERT -> insert(table);
      case WRITE -> table.sequences().isEmpty() ? write(table) : insert(table);
      case RMW -> change(table, ValueUpdate.of(table, operation.id()));
    };
  }

  private DynamodbRequest read(Table table, boolean latest) {
    return item(table).with("ConsistentRead", latest);
  }

  private DynamodbRequest item(Table table) {
    return new DynamodbRequest(tables.name(table)).key(tables.key(table));
  }

  // ---- delete

  private Call delete(Table table) {
    List<TableConstraint.Unique> uniques = uniques(table);
    DynamodbRequest delete = item(table);
    if (uniques.isEmpty()) {
      delete.ifExists(tables.attribute(table));
      return single("DeleteItem", delete, "there is no such key, or it was deleted before.");
    }
    uniques.forEach(unique -> unchanged(table, unique, false, delete));
    List<Object> actions = new ArrayList<>(List.of(action("Delete", delete)));
    uniques.forEach(unique -> actions.add(action("Delete", release(table, unique))));
    return joint(
        read(table, true),
        actions,
        "there is no such key, or it has changed since the first request: begin again.");
  }

  /** Frees the value that a unique column had. */
  private DynamodbRequest release(Table table, TableConstraint.Unique unique) {
    DynamodbRequest release =
        new DynamodbRequest(tables.name(table, unique)).key(tables.key(table, unique, OLD));
    return owned(table, unique, release);
  }

  /** Fails if the item belongs to another value. */
  private DynamodbRequest owned(
      Table table, TableConstraint.Unique unique, DynamodbRequest request) {
    String owner = request.name(tables.attribute(table));
    return request.condition(
        "(attribute_not_exists(%s) OR %s = %s)"
            .formatted(
                request.name(String.join("#", unique.columns())),
                owner,
                request.value("owner", value(Kind.TEXT, tables.bound(table.key(), "")))));
  }

  /** The unique columns are still as they were read, or there is no such value any more. */
  private void unchanged(
      Table table, TableConstraint.Unique unique, boolean mayBeNew, DynamodbRequest request) {
    for (Column column : table.columns()) {
      if (unique.columns().contains(column.name())) {
        String old = OLD + Escape.parameter(column.name());
        String same =
            "%s = %s"
                .formatted(
                    request.name(column.name()),
                    request.value(old, value(column.kind(), ":" + old)));
        request.condition(
            mayBeNew
                ? "(attribute_not_exists(%s) OR %s)"
                    .formatted(request.name(tables.attribute(table)), same)
                : same);
      }
    }
  }

  // ---- insert

  private Call insert(Table table) {
    List<TableConstraint.Sequence> sequences = transactions ? table.sequences() : List.of();
    Map<String, Object> values = new LinkedHashMap<>(tables.key(table));
    table.overwritten().forEach(column -> values.put(column.name(), bound(column)));
    table
        .firstState()
        .ifPresent(
            state -> values.put(TableConstraint.Transition.COLUMN, value(Kind.STATE, state)));
    sequences.forEach(
        sequence -> values.put(sequence.column(), value(Kind.NUMBER, ":old_last + 1")));
    values.put(Table.VERSION, value(Kind.VERSION, "0"));
    if (table.expirySeconds() != null) {
      values.put(EXPIRES, value(Kind.TIME, ":" + EXPIRES));
    }
    DynamodbRequest put =
        new DynamodbRequest(tables.name(table)).item(values).ifAbsent(tables.attribute(table));
    List<Object> others = references(table);
    String refusal =
        "in the order of the items: "
            + SqlCalls.THERE_ALREADY
            + (uniques(table).isEmpty()
                ? ""
                : " Or another value has the same %s.".formatted(table.uniqueColumns()))
            + (others.isEmpty() ? "" : " Or what it refers to is not there.");
    for (TableConstraint.Unique unique : uniques(table)) {
      others.add(
          action("Put", reserve(table, unique).ifAbsent(String.join("#", unique.columns()))));
    }
    sequences.forEach(sequence -> others.add(action("Update", next(table, sequence))));
    if (others.isEmpty()) {
      return single("PutItem", put, SqlCalls.THERE_ALREADY);
    }
    List<Object> actions = new ArrayList<>(List.of(action("Put", put)));
    actions.addAll(others);
    return sequences.isEmpty()
        ? joint(null, actions, refusal)
        : joint(
            new DynamodbRequest(tables.name(table, sequences.getFirst()))
                .key(tables.counter())
                .with("ConsistentRead", true),
            actions,
            refusal + " If it is the last one, another value took the number: begin again.");
  }

  /** The item that has the value of a unique column as its key. */
  private DynamodbRequest reserve(Table table, TableConstraint.Unique unique) {
    Map<String, Object> item = new LinkedHashMap<>(tables.key(table, unique, ""));
    item.put(tables.attribute(table), value(Kind.TEXT, tables.bound(table.key(), "")));
    return new DynamodbRequest(tables.name(table, unique)).item(item);
  }

  /** Increments the counter unless another client did since it was read. */
  private DynamodbRequest next(Table table, TableConstraint.Sequence sequence) {
    DynamodbRequest next = new DynamodbRequest(tables.name(table, sequence)).key(tables.counter());
    String last = next.name(DynamodbTables.LAST);
    return next.set(
            "%s = %s".formatted(last, next.value("next", value(Kind.NUMBER, ":old_last + 1"))))
        .condition(
            "(attribute_not_exists(%s) OR %1$s = %s)"
                .formatted(last, next.value("old_last", value(Kind.NUMBER, ":old_last"))));
  }

  /** Checks that the item exists to which a value refers. */
  private List<Object> references(Table table) {
    List<Object> checks = new ArrayList<>();
    for (TableConstraint.Reference reference : table.constraints(TableConstraint.Reference.class)) {
      Table target = tables.target(reference);
      if (transactions && target != null) {
        DynamodbRequest check =
            new DynamodbRequest(tables.name(target))
                .key(
                    object(
                        tables.attribute(target),
                        value(Kind.TEXT, ":" + Escape.parameter(reference.column()))));
        checks.add(action("ConditionCheck", check.ifExists(tables.attribute(target))));
      }
    }
    return checks;
  }

  // ---- write

  private Call write(Table table) {
    DynamodbRequest update = item(table);
    table
        .overwritten()
        .forEach(
            column -> update.set(column.name(), Escape.parameter(column.name()), bound(column)));
    table
        .firstState()
        .ifPresent(state -> {
          String name = update.name(TableConstraint.Transition.COLUMN);
          String first = update.value("first_state", value(Kind.STATE, state));
          update.set("%s = if_not_exists(%1$s, %s)".formatted(name, first));
        });
    count(update, true);
    postpone(table, update);
    List<TableConstraint.Unique> uniques = uniques(table);
    List<Object> others = references(table);
    if (uniques.isEmpty() && others.isEmpty()) {
      return new Call(
          "json",
          JsonText.of(object("UpdateItem", update.parameters())),
          "without a condition",
          OperationsPage.LAST_WINS);
    }
    uniques.forEach(unique -> unchanged(table, unique, true, update));
    List<Object> actions = new ArrayList<>(List.of(action("Update", update)));
    for (TableConstraint.Unique unique : uniques) {
      actions.add(action("Delete", release(table, unique)));
      actions.add(action("Put", owned(table, unique, reserve(table, unique))));
    }
    actions.addAll(others);
    return joint(
        uniques.isEmpty() ? null : read(table, true),
        actions,
        uniques.isEmpty()
            ? "what it refers to is not there."
            : "another value has the same %s. If it is the first one, it has changed since the"
                    .formatted(table.uniqueColumns())
                + " first request: begin again.");
  }

  /** Restarts the item's time to live. */
  private static void postpone(Table table, DynamodbRequest update) {
    if (table.expirySeconds() != null) {
      update.set(EXPIRES, EXPIRES, value(Kind.TIME, ":" + EXPIRES));
    }
  }

  /** Counts the changes of a value. */
  private static void count(DynamodbRequest update, boolean mayBeNew) {
    String version = update.name(Table.VERSION);
    String one = update.value("one", value(Kind.VERSION, "1"));
    update.set(
        mayBeNew
            ? "%s = if_not_exists(%1$s, %s) + %s"
                .formatted(version, update.value("zero", value(Kind.VERSION, "0")), one)
            : "%s = %1$s + %s".formatted(version, one));
  }

  // ---- change

  private Call change(Table table, ValueUpdate change) {
    DynamodbRequest update = item(table);
    for (ValueUpdate.Addition addition : change.additions()) {
      String column = update.name(addition.column().name());
      update.set(
          "%s = %1$s %s %s"
              .formatted(
                  column,
                  addition.sign(),
                  update.value("amount", value(addition.column().kind(), ":amount"))));
      for (TableConstraint.Bound bound : addition.bounds()) {
        // Condition expressions have no arithmetic, so the service computes the limit.
        String limit =
            addition.lowers()
                ? bound.limit().equals("0") ? ":amount" : ":amount + " + bound.limit()
                : bound.limit() + " - :amount";
        update.condition(
            "%s %s %s"
                .formatted(
                    column,
                    bound.comparison(),
                    update.value(
                        bound.lower() ? "least" : "most", value(addition.column().kind(), limit))));
      }
    }
    if (change.state()) {
      update.set(TableConstraint.Transition.COLUMN, "next", value(Kind.STATE, ":next_state"));
      update.expect(TableConstraint.Transition.COLUMN, "state", value(Kind.STATE, ":state"));
    }
    if (change.value()) {
      update.set(Table.VALUE, "value", value(Kind.VALUE, ":value"));
      count(update, false);
      update.expect(Table.VERSION, "version", value(Kind.VERSION, ":version"));
    }
    postpone(table, update);
    if (update.parameters().get("ConditionExpression") == null) {
      update.ifExists(tables.attribute(table));
    }
    return single("UpdateItem", update, SqlCalls.refusals(change));
  }

  // ---- requests

  private List<TableConstraint.Unique> uniques(Table table) {
    return transactions ? table.uniques() : List.of();
  }

  private static Map<String, Object> action(String kind, DynamodbRequest request) {
    return object(kind, request.parameters());
  }

  private static Call single(String operation, DynamodbRequest request, String refusal) {
    return new Call(
        "json",
        JsonText.of(object(operation, request.parameters())),
        "by a condition",
        "ConditionalCheckFailedException: " + refusal);
  }

  /**
   * @param before a read whose attributes the transaction needs; null if it needs none
   */
  private static Call joint(
      @Nullable DynamodbRequest before, List<Object> actions, String refusal) {
    Map<String, Object> transaction =
        object("TransactWriteItems", object("TransactItems", actions));
    return new Call(
        "json",
        JsonText.of(
            before == null
                ? transaction
                : List.of(object("GetItem", before.parameters()), transaction)),
        "in one transaction",
        "TransactionCanceledException with ConditionalCheckFailed: " + refusal);
  }
}
