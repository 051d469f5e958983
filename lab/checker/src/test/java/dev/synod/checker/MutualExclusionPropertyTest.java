package dev.synod.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.checker.MutualExclusion.Hold;
import dev.synod.core.guarantee.Verdict;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MutualExclusionPropertyTest {

  private static final int CASES = Cases.of(10_000, 40_000);

  @Scaled
  @Test
  @Large
  void theChecksAgreeWithTheDefinitions() {
    int overlaps = 0;
    int tokens = 0;
    for (long seed = 0; seed < CASES; seed++) {
      List<Hold> log = holds(new SplittableRandom(seed));
      boolean overlap = MutualExclusion.overlap(log) != null;
      boolean token = MutualExclusion.tokenNotIncreased(log) != null;
      String context = "seed " + seed + ": " + log;
      assertThat(overlap).as(context).isEqualTo(somePair(log, true));
      assertThat(token).as(context).isEqualTo(somePair(log, false));
      assertThat(MutualExclusion.check(log) instanceof Verdict.Violated)
          .as(context)
          .isEqualTo(overlap || token);
      overlaps += overlap ? 1 : 0;
      tokens += token ? 1 : 0;
    }
    assertThat(overlaps).isBetween(CASES / 20, CASES * 9 / 10);
    assertThat(tokens).isBetween(CASES / 10, CASES * 9 / 10);
  }

  private static boolean somePair(List<Hold> log, boolean overlapping) {
    for (int i = 0; i < log.size(); i++) {
      for (int j = 0; j < log.size(); j++) {
        Hold one = log.get(i);
        Hold other = log.get(j);
        boolean broken =
            overlapping
                ? Math.max(one.from(), other.from()) < Math.min(one.until(), other.until())
                : one.token() == other.token()
                    || (one.from() < other.asked() && one.token() > other.token());
        if (i != j && one.lock().equals(other.lock()) && broken) {
          return true;
        }
      }
    }
    return false;
  }

  private static List<Hold> holds(SplittableRandom random) {
    List<Hold> log = new ArrayList<>();
    boolean orderly = random.nextBoolean();
    long now = 0;
    int size = random.nextInt(6);
    for (int i = 0; i < size; i++) {
      long asked = orderly ? now + random.nextInt(3) : random.nextInt(12);
      long from = asked + random.nextInt(4);
      long until = from + random.nextInt(4);
      now = until;
      long token = orderly ? i : random.nextInt(12);
      log.add(new Hold("lock" + random.nextInt(2), random.nextInt(3), token, asked, from, until));
    }
    return log;
  }

  @Test
  void theInstantsOfAHoldAscend() {
    assertThatThrownBy(() -> new Hold("lock", 1, 1, 5, 4, 6))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
