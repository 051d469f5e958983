package dev.synod.driver.repair;

import dev.synod.core.effect.Action;
import dev.synod.report.html.Words;
import dev.synod.review.application.syntax.SourceType;
import dev.synod.review.application.syntax.SourceType.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Gives an entity a version, for rows that an operation reaches without a query of their own.
 *
 * @param table as statements name it
 */
record VersionColumn(Entity entity, String table) implements SourceRepair {

  private static final String COLUMN = "version BIGINT DEFAULT 0 NOT NULL";

  @Override
  public void applyTo(Draft draft) {
    requireOnlyManagedUpdates(draft.source);
    SourceType type = entity.source();
    List<Field> own = entity.fields().stream().filter(each -> each.owner().equals(type)).toList();
    Declined.when(
        own.isEmpty()
            || type.type().annotations().has("Inheritance")
            || entity.fields().stream()
                .anyMatch(
                    each -> each.name().equals("version") || each.annotations().has("Version")),
        entity.name() + " already has a version, or is part of a hierarchy");
    Declined.when(
        type.annotations().has("AllArgsConstructor")
            && draft.source.mentions(".*\\.java", "new\\s+" + entity.name() + "\\(\\s*[^\\s)]")
            && type.type().methods("<init>").stream().allMatch(each -> each.arity() == 0),
        "a version would change the constructor of " + entity.name());
    List<String> lines =
        new ArrayList<>(
            List.of(
                "@" + draft.use(type, "jakarta.persistence.Version"),
                "@" + draft.use(type, "org.hibernate.annotations.ColumnDefault") + "(\"0\")"));
    // Accessors would add the version to the JSON of requests and responses.
    for (String accessor : List.of("Getter", "Setter")) {
      if (type.annotations().has(accessor) || type.annotations().has("Data")) {
        lines.add(
            "@%s(%s.NONE)"
                .formatted(
                    draft.use(type, "lombok." + accessor), draft.use(type, "lombok.AccessLevel")));
      }
    }
    lines.add("private long version;");
    Node last = new Node(type, own.getLast().tree());
    draft.insertAfter(last, String.join("\n" + draft.source.indentOf(last), lines));
    new Migration("add_" + table + "_version", table, COLUMN).addTo(draft);

    draft.addCost(
        "Of two requests that change one row of "
            + table
            + " at the same time, one now gets status 409, and its client must retry. A job or a"
            + " listener gets an exception.");
    ConflictHandler.CONCURRENT_CHANGE.addTo(draft);
  }

  /**
   * An entity that was built from a request has version 0, and would conflict with any changed row.
   */
  private boolean mayBeSavedAsCopy(ProjectSource source) {
    String id = entity.id().name();
    boolean hasMapper =
        source.mentions(".*/src/main/.*\\.java", "@Mapper\\b|ModelMapper|copyProperties");
    return source.callsOf("set" + Words.capital(id)).stream()
            .anyMatch(each ->
                each.target().simpleName().equals(entity.name())
                    && !each.arguments().toString().equals("null"))
        || source.callsOf(id).stream()
            .anyMatch(each -> each.receiver().startsWith(entity.name() + ".builder()"))
        || source
            .methods()
            .flatMap(method ->
                method.tree().getParameters().stream()
                    .filter(each -> each.getModifiers().toString().contains("RequestBody"))
                    .map(each -> method.owner().resolve(each.getType().toString())))
            .anyMatch(body ->
                body.simpleName().equals(entity.name())
                    || (hasMapper
                        && body.simpleName().startsWith(entity.name())
                        && body.fields().containsKey(id)))
        || source.mentions(
            ".*/src/main/.*\\.java",
            "@ModelAttribute(\\([^)]*\\))?\\s+(@\\w+\\s+)*" + entity.name() + "\\s")
        || source
            .operationsOn(table)
            .anyMatch(operation ->
                operation
                    .all(each -> source.concerns(each, table))
                    .anyMatch(each ->
                        each.is(Action.INSERT)
                            && operation.entry().name().matches("(PUT|PATCH) .*")));
  }

  private void requireOnlyManagedUpdates(ProjectSource source) {
    Declined.when(
        !entity.id().annotations().has("GeneratedValue"),
        entity.name()
            + "."
            + entity.id().name()
            + " has no @GeneratedValue, so a new object may replace a row without knowing its"
            + " version");
    Declined.when(
        source.mentions(
            ".*/src/main/.*\\.(java|kt|xml)",
            "(?i)\\bupdate[\\s\"+]+(%s|%s)\\b[\\w\\s\"+]{0,60}\\bset\\b"
                .formatted(entity.name(), Pattern.quote(table))),
        "a query updates " + table + ", and would not increment a version");
    Declined.when(
        source.mentions(
            ".*\\.(java|kt|xml|sql)",
            "(?i)\\binto\\s+(\\S+\\.)?[`\"]?" + Pattern.quote(table) + "[`\"]?\\s+values\\b"),
        "a statement inserts into " + table + " without naming its columns");
    Declined.when(
        mayBeSavedAsCopy(source),
        "the code assigns the ID of "
            + entity.name()
            + " or takes it from a request, and such a copy would lack a version");
  }
}
