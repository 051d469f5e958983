package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Origin;
import dev.synod.review.application.operation.Symbol;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.trace.Tables;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the rows of the effects of one operation, by the sources of their keys and values. */
record RowRelations(Operation operation, Tables tables) {
  /** Whether all executions that use a row also take the same lock. */
  enum Cover {
    YES,
    /** The source of the lock's key, or of the row's, is not known. */
    UNKNOWN,
    /** The keys have different sources, but the lock may be that of the row's parent. */
    PERHAPS,
    NO
  }

  /** Returns whether two values are known to have no source in common. */
  boolean areUnrelated(Symbol one, Symbol other) {
    if (!one.hasSources() || !other.hasSources()) {
      return false;
    }
    Set<Origin> roots = rootsOf(one, new HashSet<>());
    return rootsOf(other, new HashSet<>()).stream()
        .noneMatch(each -> roots.stream().anyMatch(each::overlaps));
  }

  private Set<Origin> rootsOf(Symbol value, Set<Origin> roots) {
    roots.addAll(value.parameters());
    for (Origin each : value.results()) {
      Effect source = operation.effects().get(each.effect());
      if (roots.add(source.result())) {
        rootsOf(source.arguments(), roots);
      }
    }
    return roots;
  }

  /** Returns whether a lock, or the lock of a row, protects the rows of a read. */
  Cover cover(Effect lock, Effect read) {
    if (lock.arguments().random()) {
      return Cover.NO;
    }
    Set<Origin> determined = determinedBy(read, new HashSet<>());
    List<Origin> key = keyOf(lock).toList();
    Predicate<Origin> fixed =
        each ->
            isAmong(each, determined)
                || (!each.isParameter()
                    && mayBeSameRow(operation.effects().get(each.effect()), read));
    boolean named = lock.is(Action.LOCK);
    if (determined.contains(lock.result())
        || mayBeSameRow(lock, read)
        || (key.stream().anyMatch(fixed) && (!named || key.stream().allMatch(fixed)))) {
      return Cover.YES;
    }
    if (key.isEmpty() && (lock.has(Trait.LOCAL) || !lock.arguments().constant().isEmpty())) {
      return Cover.YES;
    }
    if (key.isEmpty()
        || (keyOf(read).findAny().isEmpty()
            && read.rows().key().values().stream().allMatch(each -> each.constant().isEmpty()))) {
      return Cover.UNKNOWN;
    }
    return named || tables.mayReferTo(read.rows().table(), lock.rows().table())
        ? Cover.PERHAPS
        : Cover.NO;
  }

  /** A row includes its fields. */
  private static boolean isAmong(Origin value, Set<Origin> all) {
    return all.contains(new Origin(value.effect(), "")) || all.stream().anyMatch(value::overlaps);
  }

  /** A row that is found through a reference in another, such as its owner, is not that row. */
  private boolean mayBeSameRow(Effect one, Effect other) {
    return one.sharesTableWith(other)
        && !areUnrelated(one.arguments(), other.arguments())
        && other.rows().key().entrySet().stream()
            .noneMatch(column ->
                column.getValue().results().stream()
                    .anyMatch(each ->
                        each.effect() == one.index()
                            && !List.of("", column.getKey(), tables.primaryKey(one.rows().table()))
                                .contains(each.field())));
  }

  private static Stream<Origin> keyOf(Effect effect) {
    Collection<Symbol> values = effect.rows().key().values();
    return values.stream().anyMatch(Symbol::hasSources)
        ? values.stream().flatMap(Symbol::sources)
        : effect.arguments().sources();
  }

  /**
   * Collects what is equal in all executions that read the same row: its key, and the keys of its
   * parents.
   */
  private Set<Origin> determinedBy(Effect read, Set<Origin> all) {
    if (all.add(read.result())) {
      keyOf(read)
          .forEach(each -> {
            Effect source = each.isParameter() ? null : operation.effects().get(each.effect());
            if (source != null
                && (each.field().isEmpty()
                    || each.field().equals(tables.primaryKey(source.rows().table()))
                    || source.rows().key().containsKey(each.field()))) {
              determinedBy(source, all);
            }
            all.add(each);
          });
    }
    return all;
  }

  /** Returns whether the row of a write may meet the condition of a check. */
  boolean maySatisfy(Effect write, Effect check) {
    Target.Rows rows = write.rows();
    return check.rows().key().entrySet().stream()
        .noneMatch(required -> {
          Symbol wanted = required.getValue();
          List<Symbol> given = valuesOf(rows.table(), rows.values(), required.getKey());
          return wanted.random()
              || isNewKey(wanted)
              || (given.isEmpty()
                  ? rows.complete()
                      && wanted.hasSources()
                      && tables.hasPlainField(rows.table(), required.getKey())
                  : given.stream()
                      .allMatch(each ->
                          (each.random() && wanted.hasSources()) || areUnrelated(each, wanted)));
        });
  }

  /**
   * Returns whether a unique key rejects the second of two writes that have passed the same check.
   */
  boolean isEnforced(Effect check, Effect write) {
    Map<String, Symbol> key = check.rows().key();
    return key.containsValue(Symbol.ALTERNATIVE)
        ? key.keySet().stream()
            .allMatch(column -> isEnforced(Map.of(column, Symbol.UNKNOWN), check, write))
        : isEnforced(key, check, write);
  }

  private boolean isEnforced(Map<String, Symbol> condition, Effect check, Effect write) {
    String table = write.rows().table();
    Map<String, Symbol> fixed = new HashMap<>(condition);
    // The application may compare further columns of the result itself.
    write.guards().stream()
        .filter(each -> each.effect() == check.index() && !each.field().isEmpty())
        .forEach(each -> fixed.putIfAbsent(each.field(), Symbol.UNKNOWN));
    Predicate<String> checked = column -> !valuesOf(table, fixed, column).isEmpty();
    Predicate<String> equal = column -> isEqualInBoth(column, check, write);
    String primary = tables.primaryKey(table);
    return condition.containsKey("id")
        || condition.containsKey(primary)
        || (write.has(Trait.REPEATABLE)
            && write.rows().values().containsKey(primary)
            && equal.test(primary))
        || tables.uniqueKeysOf(table).stream()
            .anyMatch(
                key -> key.stream().anyMatch(checked) && key.stream().allMatch(checked.or(equal)));
  }

  /**
   * A column is equal in two writes if it keeps its default, or if its value follows from the
   * checked ones.
   */
  private boolean isEqualInBoth(String column, Effect check, Effect write) {
    List<Symbol> given = valuesOf(write.rows().table(), write.rows().values(), column);
    if (given.isEmpty()) {
      return !check.name().contains(".count") || write.rows().complete();
    }
    Set<Origin> determined = determinedBy(check, new HashSet<>());
    return given.stream()
        .anyMatch(value ->
            !value.varies() && value.sources().allMatch(each -> isAmong(each, determined)));
  }

  /**
   * An association and its foreign key, such as {@code owner} and {@code ownerid}, are one column.
   */
  private List<Symbol> valuesOf(String table, Map<String, Symbol> values, String column) {
    return values.containsKey(column)
        ? List.of(values.get(column))
        : values.entrySet().stream()
            .filter(each ->
                tables.isPartOf(table, column, each.getKey())
                    || tables.isPartOf(table, each.getKey(), column))
            .map(Map.Entry::getValue)
            .toList();
  }

  /** Returns whether a value is the key of a row that each execution inserts for itself. */
  private boolean isNewKey(Symbol value) {
    List<Effect> sources = operation.sourcesOf(value.results()).toList();
    return sources.stream()
        .anyMatch(insert ->
            insert.is(Action.INSERT)
                && !insert.has(Trait.REPEATABLE)
                && sources.stream()
                    .noneMatch(each -> each.is(Action.READ) && each.sharesTableWith(insert)));
  }
}
