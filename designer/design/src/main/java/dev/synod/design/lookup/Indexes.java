package dev.synod.design.lookup;

import dev.synod.design.invariants.TableConstraint;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The indexes of a table.
 *
 * @param unique those that the table has in any case, the primary key first
 * @param added those that its lookups need in addition. None begins with the columns of another.
 */
public record Indexes(List<List<String>> unique, List<List<String>> added) {

  public Indexes {
    unique = List.copyOf(unique);
    added = List.copyOf(added);
  }

  /** Returns the indexes in SQL, where the primary key also serves its leading columns. */
  public static Indexes of(DataClass data) {
    List<List<String>> unique = new ArrayList<>(List.of(data.keyColumns()));
    for (TableConstraint constraint : TableConstraint.of(data)) {
      if (constraint instanceof TableConstraint.Sequence sequence) {
        unique.add(List.of(sequence.column()));
      }
    }
    unique.addAll(uniqueColumns(data));
    return besides(unique, data);
  }

  /**
   * Returns the indexes in MongoDB. Its index of {@code _id} serves only the whole key, and a
   * sharded collection has no other unique index than that of its shard key.
   */
  public static Indexes ofDocuments(DataClass data, boolean sharded) {
    boolean byPart = !KeyAccess.DOCUMENTS.partitionKey(data).equals(data.keyColumns());
    List<List<String>> ofShardKey = byPart ? List.of(data.keyColumns()) : List.of();
    return besides(sharded ? ofShardKey : uniqueColumns(data), data);
  }

  private static List<List<String>> uniqueColumns(DataClass data) {
    return TableConstraint.of(data).stream()
        .filter(TableConstraint.Unique.class::isInstance)
        .map(TableConstraint.Unique.class::cast)
        .filter(unique -> !unique.followsFrom(data.keyColumns()))
        .map(TableConstraint.Unique::columns)
        .toList();
  }

  /**
   * The columns of a lookup may come in any order, so an index grows from the shortest lookup to
   * the longer ones that include it.
   */
  private static Indexes besides(List<List<String>> unique, DataClass data) {
    List<Operation> lookups =
        data.tableOps().stream()
            .filter(data::looksUp)
            .sorted(
                Comparator.comparingInt((Operation op) -> op.exactKey().size())
                    .thenComparing(op -> order(op) != null))
            .toList();
    List<List<String>> added = new ArrayList<>();
    for (Operation lookup : lookups) {
      if (new Indexes(unique, added).serving(lookup).isPresent()) {
        continue;
      }
      List<String> shorter =
          added.stream()
              .filter(lookup.exactKey()::containsAll)
              .max(Comparator.comparingInt(List::size))
              .orElse(List.of());
      added.remove(shorter);
      added.add(
          Stream.of(shorter.stream(), lookup.exactKey().stream(), Stream.ofNullable(order(lookup)))
              .flatMap(columns -> columns)
              .distinct()
              .toList());
    }
    return new Indexes(unique, added);
  }

  /** Returns the index that finds the rows of a lookup, in their order if it has one. */
  public Optional<List<String>> serving(Operation lookup) {
    return Stream.concat(
            unique.stream().filter(lookup.exactKey()::containsAll),
            Stream.concat(unique.stream(), added.stream())
                .filter(index -> beginsWith(index, lookup)))
        .findFirst();
  }

  private static boolean beginsWith(List<String> index, Operation lookup) {
    int count = lookup.exactKey().size();
    return index.size() >= count
        && index.subList(0, count).containsAll(lookup.exactKey())
        && (order(lookup) == null || index.indexOf(order(lookup)) == count);
  }

  /** The column that has to follow the exact ones, since it is sorted or compared with a range. */
  private static @Nullable String order(Operation lookup) {
    return lookup.pick() == null ? lookup.rangeColumn() : lookup.pick().by();
  }
}
