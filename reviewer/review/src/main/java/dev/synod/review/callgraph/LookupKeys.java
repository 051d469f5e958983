package dev.synod.review.callgraph;

import dev.synod.inspection.traces.Target;
import dev.synod.inspection.traces.Target.Owner;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Entity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the columns by which operations select the rows of tables. */
final class LookupKeys {

  /** A data class has at most 32 operations, of which five may use the primary key. */
  private static final int MOST_LOOKUPS = 27;

  private static final int MOST_COLUMNS = 8;

  /** Requirements reserve the name {@code value}. */
  private static final String COLUMN = "(?!value$)[A-Za-z]\\w{0,63}";

  private final Map<Owner, String> primaryKeys = new HashMap<>();
  private final Map<Owner, Set<Target>> lookups = new HashMap<>();

  /** Returns the primary keys other than {@code id} of the tables that were seen. */
  Map<Owner, String> primaryKeys() {
    return primaryKeys;
  }

  /**
   * Returns the operation for an access to a table.
   *
   * @param entity null if the table has none, so that the condition is that of a SQL statement
   */
  Target operation(Owner table, String name, Effect access, @Nullable Entity entity) {
    String primary = entity == null ? "id" : entity.key();
    if (!primary.equals("id") && primary.matches(COLUMN)) {
      primaryKeys.put(table, primary);
    }
    Stream<String> columns = access.rows().key().keySet().stream();
    List<String> key =
        (entity == null ? columns : columns.flatMap(each -> fieldOf(each, entity)))
            .filter(each -> each.matches(COLUMN))
            .distinct()
            .sorted()
            .limit(MOST_COLUMNS)
            .toList();
    Target plain = new Target(table, name, null);
    if (key.isEmpty() || key.contains(primary) || access.name().matches(".*By.+Or\\p{Lu}.*")) {
      return plain;
    }
    Target keyed = new Target(table, name, null, key);
    Set<Target> known = lookups.computeIfAbsent(table, any -> new HashSet<>());
    if (known.size() < MOST_LOOKUPS) {
      known.add(keyed);
    }
    return known.contains(keyed) ? keyed : plain;
  }

  /** An association is selected by its {@code id}. */
  private static Stream<String> fieldOf(String column, Entity entity) {

    return Stream.of(column, column.replaceFirst("id$", ""))
        .flatMap(each -> Stream.ofNullable(entity.fields().get(each)))
        .limit(1);
  }
}
