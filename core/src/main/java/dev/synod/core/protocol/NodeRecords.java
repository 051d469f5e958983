package dev.synod.core.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records that {@link Invariants} keep of each node between its steps. A node that restarts
 * gets a new record. The lookup is by the node's number, and costs a few nanoseconds.
 *
 * @param <N> the type of the nodes, or of the protocol's members inside them
 * @param <R> the records
 */
public final class NodeRecords<N, R> {

  /** Makes the record of a node that has started. */
  public interface Factory<N, R> {

    /**
     * Makes a record.
     *
     * @param before the record from before the restart; null at the first start
     */
    R create(NodeId id, N node, @Nullable R before);
  }

  private final Factory<N, R> factory;
  private @Nullable Object[] nodes = new Object[8];
  private @Nullable Object[] records = new Object[8];
  private List<R> all = List.of();

  /** No records yet. */
  public NodeRecords(Factory<N, R> factory) {
    this.factory = factory;
  }

  /** The record of a node that has just taken a step. */
  @SuppressWarnings({"ReferenceEquality", "unchecked"}) // a restarted node is another object
  public R of(NodeId id, N node) {
    int number = id.number();
    if (number < nodes.length && nodes[number] == node) {
      R record = (R) records[number];
      if (record != null) {
        return record;
      }
    }
    return begin(id, node);
  }

  private R begin(NodeId id, N node) {
    R record = factory.create(id, node, latest(id));
    int number = id.number();
    if (number >= nodes.length) {
      nodes = Arrays.copyOf(nodes, 2 * number);
      records = Arrays.copyOf(records, 2 * number);
    }
    nodes[number] = node;
    records[number] = record;
    List<R> known = new ArrayList<>();
    for (int other = 0; other < records.length; other++) {
      R each = latest(other);
      if (each != null) {
        known.add(each);
      }
    }
    all = known;
    return record;
  }

  /** The record of a node, which may be down; null if it has never started. */
  public @Nullable R latest(NodeId id) {
    return latest(id.number());
  }

  @SuppressWarnings("unchecked") // the array contains only records
  private @Nullable R latest(int number) {
    return number < records.length ? (R) records[number] : null;
  }

  /** The records of all nodes that have ever started, in the order of their numbers. */
  public Iterable<R> all() {
    return all;
  }
}
