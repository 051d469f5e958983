package dev.synod.rehearsal.probe;

import dev.synod.design.architecture.Formatting;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Acknowledged writes, in the order of their acknowledgment. */
public record Writes(List<Write> all) {

  /** A write, with the node that acknowledged it and the time of the acknowledgment. */
  public record Write(long id, String node, long nanos) {}

  public Writes {
    all = all.stream().sorted(Comparator.comparingLong(Write::nanos)).toList();
  }

  /** A phrase such as "lost 3 acknowledged writes"; null means that the number is unknown. */
  public static String describeLoss(@Nullable Integer lost) {
    if (lost == null) {
      return "may have lost writes";
    }
    return lost == 0
        ? "lost no acknowledged writes"
        : "lost " + Formatting.count(lost.longValue(), "acknowledged write");
  }

  public Writes since(long nanos) {
    return new Writes(all.stream().filter(write -> write.nanos() >= nanos).toList());
  }

  /** The nodes that acknowledged writes. */
  public Set<String> nodes() {
    return all.stream().map(Write::node).collect(Collectors.toSet());
  }

  /** The first write that another node acknowledged. */
  public Optional<Write> firstNotOn(String node) {
    return all.stream().filter(write -> !write.node().equals(node)).findFirst();
  }

  /** The longest time without an acknowledgment in a period, including at its start and end. */
  public Duration longestPause(long fromNanos, long untilNanos) {
    long longest = 0;
    long previous = fromNanos;
    for (Write write : since(fromNanos).all()) {
      long time = Math.min(write.nanos(), untilNanos);
      longest = Math.max(longest, time - previous);
      previous = time;
    }
    return Duration.ofNanos(Math.max(longest, untilNanos - previous));
  }

  /** The number of writes that are not among the stored ones. */
  public int missingFrom(Set<Long> stored) {
    return (int) all.stream().filter(write -> !stored.contains(write.id())).count();
  }
}
