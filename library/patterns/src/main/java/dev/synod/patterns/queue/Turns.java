package dev.synod.patterns.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.api.Internal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tasks that are taken by priority, from the tenants of a priority in turn, and from each lane in
 * the order of their addition. Not thread-safe.
 *
 * @param <T> the representation of a task
 */
@Internal
public final class Turns<T> {
  private static final Comparator<Lane> ORDER =
      Comparator.comparingInt((Lane lane) -> -lane.priority())
          .thenComparing(lane -> lane.tenant().getBytes(UTF_8), Arrays::compareUnsigned);

  private final NavigableMap<Lane, Deque<T>> lanes = new TreeMap<>(ORDER);
  private final Map<Integer, Lane> served = new TreeMap<>();
  private int size;

  /** Creates an empty collection, whose turns continue after the given lanes. */
  public Turns(List<Lane> earlier) {
    earlier.forEach(lane -> served.put(lane.priority(), lane));
  }

  /** Adds a task at the end of its lane. */
  public void add(Lane lane, T task) {
    lanes.computeIfAbsent(lane, absent -> new ArrayDeque<>()).add(task);
    size++;
  }

  /** Removes the task whose turn it is. There must be one. */
  public T take() {
    int priority = lanes.firstKey().priority();
    Lane last = served.get(priority);
    Map.Entry<Lane, Deque<T>> turn = last == null ? null : lanes.higherEntry(last);
    if (turn == null || turn.getKey().priority() != priority) {
      turn = lanes.firstEntry();
    }
    served.put(priority, turn.getKey());
    T task = turn.getValue().remove();
    if (turn.getValue().isEmpty()) {
      lanes.remove(turn.getKey());
    }
    size--;
    return task;
  }

  /** Removes the tasks at the front of each lane that meet a condition. */
  public List<T> takeWhile(Predicate<T> condition) {
    List<T> taken = new ArrayList<>();
    for (Deque<T> lane : lanes.values()) {
      while (!lane.isEmpty() && condition.test(lane.getFirst())) {
        taken.add(lane.remove());
      }
    }
    lanes.values().removeIf(Deque::isEmpty);
    size -= taken.size();
    return taken;
  }

  /** Returns the first task of each lane. */
  public Stream<T> firsts() {
    return lanes.values().stream().map(Deque::getFirst);
  }

  /** Returns the number of tasks. */
  public int size() {
    return size;
  }

  /** Returns whether there are no tasks. */
  public boolean isEmpty() {
    return size == 0;
  }
}
