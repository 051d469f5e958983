package dev.synod.review.change;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;

/** Pairs the items of two versions one to one, so that a copy of an old item is new. */
final class Pairs {

  private record Candidate<T>(T earlier, T current, double similarity) {}

  private Pairs() {}

  /**
   * Returns the earlier version of each current item that has one. The most similar pair first.
   *
   * @param kind is equal for items that may be paired
   * @param similarity of an earlier and a current item; zero if they are different items
   */
  static <T> Map<T, T> of(
      List<T> earlier,
      List<T> current,
      Function<T, Object> kind,
      ToDoubleBiFunction<T, T> similarity) {
    Map<Object, List<T>> byKind = earlier.stream().collect(Collectors.groupingBy(kind));
    List<Candidate<T>> candidates = new ArrayList<>();
    for (T now : current) {
      for (T then : byKind.getOrDefault(kind.apply(now), List.of())) {
        double score = similarity.applyAsDouble(then, now);
        if (score > 0) {
          candidates.add(new Candidate<>(then, now, score));
        }
      }
    }
    candidates.sort(Comparator.comparingDouble(each -> -each.similarity()));
    Map<T, T> pairs = new LinkedHashMap<>();
    Set<T> taken = new HashSet<>();
    for (Candidate<T> each : candidates) {
      if (!pairs.containsKey(each.current()) && taken.add(each.earlier())) {
        pairs.put(each.current(), each.earlier());
      }
    }
    return pairs;
  }
}
