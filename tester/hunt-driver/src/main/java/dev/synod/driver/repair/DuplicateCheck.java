package dev.synod.driver.repair;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import dev.synod.core.effect.Action;
import dev.synod.junit.hunt.call.Secrets;
import dev.synod.junit.hunt.result.Write;
import dev.synod.review.application.syntax.SourceType;
import dev.synod.review.application.syntax.SourceType.Field;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A query before an insert. A unique key may enforce it only if the code never allows two rows with
 * the checked values, which no trial can show.
 */
record DuplicateCheck(Lookup lookup, Write insert, ProjectSource source) {

  private static final Pattern DERIVED =
      Pattern.compile("(?:exists|find|get|read|count)\\w*?By(\\w+)");
  private static final Pattern EQUALITY = Pattern.compile("(?:\\w+\\.)?(\\w+)\\s*=\\s*(\\?|:\\w+)");

  /** The conditions that hold if the result, X, has any row. */
  private static final Pattern EXISTS =
      Pattern.compile(
          "\\((X != null && )?(X|X\\.isPresent\\(\\)|!X\\.isEmpty\\(\\)|X != null|X(\\.size\\(\\))?"
              + " (> 0|!= 0|>= 1)L?|Boolean\\.TRUE\\.equals\\(X\\))\\)");

  /** MySQL limits a key to 3,072 bytes, which are three texts of the default length. */
  private static final int MOST_COLUMNS = 3;

  UniqueKey toKey() {
    Entity entity = lookup.entity();
    List<String> columns = entity == null ? columnsOfSql() : columnsOfFinder(entity);
    Declined.when(
        columns.size() > MOST_COLUMNS,
        "a key of " + columns.size() + " columns may exceed the size that the database allows");
    Declined.when(
        columns.stream().anyMatch(Secrets::isSecret),
        "the check of " + insert.table() + " includes a secret, which is no key");
    Declined.when(
        !isAlwaysMade() || callsOfCheck().stream().noneMatch(DuplicateCheck::alwaysRefuses),
        lookup.use().method().title()
            + " does not simply refuse every duplicate, so a unique key may be too strict");
    source
        .operationsOn(insert.table())
        .forEach(operation ->
            operation
                .all(Action.INSERT)
                .filter(each -> source.concerns(each, insert.table()))
                .forEach(each ->
                    Declined.when(
                        operation
                            .before(each)
                            .noneMatch(read ->
                                read.sharesTableWith(each)
                                    && read.name().endsWith(lookup.query().name())),
                        operation.entry().name()
                            + " inserts into "
                            + insert.table()
                            + " without the check, so duplicates may be intended")));
    return new UniqueKey(entity, insert.spelling(), columns);
  }

  /** Returns the calls from the innermost method that also leads to the insert. */
  private List<CallSite> callsOfCheck() {
    List<CallSite> calls = lookup.calls();
    int first =
        IntStream.range(0, calls.size())
            .filter(at ->
                insert.stack().stream()
                    .anyMatch(each -> each.method().equals(calls.get(at).method().name())))
            .max()
            .orElse(0);
    return calls.subList(first, calls.size());
  }

  private boolean isAlwaysMade() {
    return callsOfCheck().stream().allMatch(call -> call.isUnconditionalIn(call.method().tree()))
        && callsOfCheck().stream()
            .skip(1)
            .allMatch(call ->
                Node.of(call.method()).find(ReturnTree.class).stream()
                    .allMatch(each -> call.node().at(each).end() > call.endOfName()));
  }

  private List<String> columnsOfSql() {
    String[] parts =
        lookup
            .query()
            .constantText()
            .strip()
            .replaceFirst("(?is)^select\\s+exists\\s*\\((.*)\\)$", "$1")
            .split("(?i)\\s+where\\s+", 2);
    return Stream.of(parts[parts.length - 1].split("(?i)\\s+and\\s+", -1))
        .map(each -> EQUALITY.matcher(each.strip()))
        .map(each -> column(each.matches() ? each.group(1) : ""))
        .toList();
  }

  private List<String> columnsOfFinder(Entity entity) {
    Matcher name = DERIVED.matcher(lookup.query().name());
    boolean filtered =
        Stream.of("Where", "SQLRestriction", "SoftDelete", "Filter", "Inheritance")
                .anyMatch(entity.source().type().annotations()::has)
            || entity.fields().stream().anyMatch(each -> each.annotations().has("TenantId"));
    Declined.when(
        filtered
            || !name.matches()
            || lookup.query().declarations().stream()
                .anyMatch(each -> each.annotations().has("Query")),
        notOnlyEqual());
    return Stream.of(name.group(1).split("And(?=\\p{Lu})", -1))
        .map(property ->
            column(
                entity.fields().stream()
                    .map(each -> columnOf(each, property))
                    .filter(each -> !each.isEmpty())
                    .findFirst()
                    .orElse("")))
        .toList();
  }

  private String columnOf(Field field, String property) {
    boolean reference = field.annotations().has("ManyToOne") || field.annotations().has("OneToOne");
    SourceType parent = reference ? field.type(field.owner().type()).source() : null;
    String usual = field.name() + (parent == null ? "" : "_" + new Entity(parent).id().name());
    if (!Entity.isSameName(field.name(), property) && !Entity.isSameName(usual, property)) {
      return "";
    }
    return field
        .annotations()
        .find(reference ? "JoinColumn" : "Column")
        .map(each -> each.value("name"))
        .filter(each -> !each.isEmpty())
        .orElse(usual);
  }

  /** A constant among the arguments, such as a status, limits the check to some of the rows. */
  private String column(String name) {
    boolean constant =
        callsOfCheck().stream()
            .flatMap(call ->
                call.arguments().stream()
                    .skip(lookup.entity() == null && call.equals(lookup.query()) ? 1 : 0)
                    .map(each ->
                        call.variable(each.toString())
                            .map(VariableTree::getInitializer)
                            .orElse(each)))
            .anyMatch(each ->
                each instanceof LiteralTree
                    || each.toString().matches("(\\w+\\.)*[A-Z][A-Z_]+(\\.\\w+\\(\\))?"));
    return insert.columns().stream()
        .filter(each -> !constant && Entity.isSameName(each, name))
        .findFirst()
        .orElseThrow(() -> new Declined(notOnlyEqual()));
  }

  private String notOnlyEqual() {
    return "the check of "
        + insert.table()
        + " does more than compare columns with the new values, so no unique key equals it";
  }

  /**
   * Returns whether an unconditional statement throws, or returns an error, for any row that a call
   * finds.
   */
  private static boolean alwaysRefuses(CallSite call) {
    Tree statement = call.node().statement().tree();
    String chain =
        Pattern.quote(call.tree().toString())
            + "(\\.(param|params|query|single|optional|list|orElse)\\((?:[^()]|\\(\\))*\\))*";
    boolean named =
        statement instanceof VariableTree variable
            && String.valueOf(variable.getInitializer()).matches(chain);
    String result =
        named
            ? "\\b" + Pattern.quote(((VariableTree) statement).getName().toString()) + "\\b"
            : chain;
    for (StatementTree each : call.method().tree().getBody().getStatements()) {
      if (each instanceof IfTree test
          && EXISTS.matcher(test.getCondition().toString().replaceAll(result, "X")).matches()) {
        return refuses(test.getThenStatement());
      }
      if (each.toString().replaceAll(result, "X").startsWith("X.ifPresent(")) {
        return call.node().at(each).find(LambdaExpressionTree.class).stream()
            .anyMatch(function -> refuses(function.getBody()));
      }
    }
    return false;
  }

  private static boolean refuses(Tree branch) {
    if (branch instanceof BlockTree block) {
      return !block.getStatements().isEmpty() && refuses(block.getStatements().getLast());
    }
    return branch instanceof ThrowTree
        || (branch instanceof ReturnTree
            && branch.toString().matches("(?s).*(CONFLICT|BAD_REQUEST|badRequest|\\b40[09]\\b).*"));
  }
}
