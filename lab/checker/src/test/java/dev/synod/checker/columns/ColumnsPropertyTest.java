package dev.synod.checker.columns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Groups and sorted indexes against a stable sort of the JDK. */
class ColumnsPropertyTest {

  private static int[] stablySorted(int[] indexes, IntToLongFunction key) {
    return Arrays.stream(indexes)
        .boxed()
        .sorted(Comparator.comparingLong(key::applyAsLong))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  @Test
  void indexesAreSortedStablyHoweverFarApartTheKeysAre() {
    for (long seed = 0; seed < 2_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int shift = random.nextInt(Long.SIZE);
      long[] keys = random.longs(random.nextInt(40)).map(key -> key >> shift).toArray();
      int[] some = IntStream.range(0, keys.length).filter(index -> random.nextBoolean()).toArray();

      assertThat(Indexes.sortedBy(some, index -> keys[index]))
          .as("seed %d", seed)
          .isEqualTo(stablySorted(some, index -> keys[index]));
    }
  }

  @Test
  void eachGroupHasItsItemsInAscendingOrder() {
    for (long seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int[] groupOf = random.ints(random.nextInt(20), -2, 5).toArray();
      int[] kept = IntStream.range(0, groupOf.length).filter(item -> groupOf[item] >= 0).toArray();
      Groups groups = Groups.of(groupOf, 5);

      assertThat(groups.items())
          .as("seed %d", seed)
          .isEqualTo(stablySorted(kept, item -> groupOf[item]));
      for (int index = 0; index < kept.length; index++) {
        int group = groupOf[groups.item(index)];
        assertThat(index).as("seed %d", seed).isBetween(groups.first(group), groups.end(group) - 1);
      }
    }
  }
}
