package dev.synod.checker.visibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.Checker;
import dev.synod.checker.budget.Budget;
import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.SetOfValues;
import dev.synod.checker.specification.Specification;
import dev.synod.checker.visibility.MergingStore.Behaviour;
import dev.synod.checker.visibility.MergingStore.Content;
import dev.synod.checker.visibility.MergingStore.Delivery;
import dev.synod.checker.visibility.MergingStore.Sessions;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.History;
import dev.synod.core.history.Value;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checks on sets and counters beside the definitions, and on stores that keep their word. */
@Scaled
@Large
class VisibilityPropertyTest {

  private static final int CASES = Cases.of(1_000, 3_000);

  static final Set<Consistency> GUARANTEES =
      EnumSet.of(
          Consistency.READ_YOUR_WRITES,
          Consistency.MONOTONIC_READS,
          Consistency.MONOTONIC_WRITES,
          Consistency.WRITES_FOLLOW_READS,
          Consistency.PRAM,
          Consistency.CAUSAL,
          Consistency.CAUSAL_MEMORY,
          Consistency.CAUSAL_CONVERGENCE);

  private static Specification<?> type(Content content) {
    return content == Content.SETS ? new SetOfValues(List.of()) : new Counter(0);
  }

  private static Behaviour behaviour(Content content, SplittableRandom random) {
    return new Behaviour(
        content,
        Delivery.values()[random.nextInt(3)],
        Sessions.values()[random.nextInt(3)],
        random.nextBoolean());
  }

  private static History small(Behaviour behaviour, SplittableRandom random) {
    int processes = 1 + random.nextInt(3);
    int keys = 1 + random.nextInt(2);
    History history =
        new MergingStore(random, behaviour, processes, keys, random.nextInt(3) * 10)
            .run(1 + random.nextInt(9));
    return random.nextInt(3) == 0 ? MergingStore.mutated(history, random) : history;
  }

  @ParameterizedTest
  @EnumSource(names = {"SETS", "COUNTERS"})
  void everyCheckAgreesWithItsDefinitionAndShowsWhy(Content content) {
    Map<Consistency, Integer> violations = new EnumMap<>(Consistency.class);
    long calls = 0;
    for (long seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Specification<?> type = type(content);
      History history = small(behaviour(content, random), random);
      NaiveViews views = new NaiveViews(history, type);
      for (Consistency guarantee : GUARANTEES) {
        Verdict verdict = Checker.of(guarantee, type).check(history, Budget.STANDARD);
        assertThat(verdict instanceof Verdict.Holds)
            .as("seed %d, %s: %s gives %s", seed, guarantee, history, verdict)
            .isEqualTo(views.satisfies(guarantee));
        if (verdict instanceof Verdict.Violated(Witness.OfCalls witness)) {
          violations.merge(guarantee, 1, Integer::sum);
          calls += witness.calls().size();
          HistoryReduction.verify(witness, history, type, "seed " + seed);
        }
      }
    }
    assertThat(violations)
        .allSatisfy((guarantee, count) -> assertThat(count).isBetween(CASES / 200, CASES * 4 / 5))
        .hasSize(GUARANTEES.size());
    int all = violations.values().stream().mapToInt(Integer::intValue).sum();
    assertThat(calls).as("calls of %d witnesses", all).isLessThan(4L * all);
  }

  @Test
  void whatIsThereAtFirstIsInEveryView() {
    int violations = 0;
    for (long seed = 0; seed < CASES / 4; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history = small(behaviour(Content.SETS, random), random);
      // Nobody adds these.
      Specification<?> type = new SetOfValues(List.of(Value.of(0), Value.of(11)));
      History shown = HistoryReduction.with(history, Value.of(0), Value.of(11), random);
      NaiveViews views = new NaiveViews(shown, type);
      for (Consistency guarantee : GUARANTEES) {
        Verdict verdict = Checker.of(guarantee, type).check(shown, Budget.STANDARD);
        assertThat(verdict instanceof Verdict.Holds)
            .as("seed %d, %s: %s gives %s", seed, guarantee, shown, verdict)
            .isEqualTo(views.satisfies(guarantee));
        violations += verdict instanceof Verdict.Violated ? 1 : 0;
      }
    }
    assertThat(violations).isBetween(CASES / 100, CASES * 7 / 4);
  }

  /** Larger histories than any definition can be tried on. */
  @ParameterizedTest
  @EnumSource(Content.class)
  void aCausalStoreIsNeverAccused(Content content) {
    for (long seed = 0; seed < 150; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Behaviour behaviour =
          new Behaviour(
              content,
              Delivery.CAUSAL,
              random.nextBoolean() ? Sessions.STAY : Sessions.MOVE_WITH_ALL,
              random.nextBoolean());
      History history =
          new MergingStore(random, behaviour, 1 + random.nextInt(8), 3, 5)
              .run(40 + random.nextInt(60));
      for (Consistency guarantee : GUARANTEES) {
        Verdict verdict = Checker.of(guarantee, type(content)).check(history, Budget.STANDARD);
        assertThat(verdict)
            .as("seed %d, %s: %s", seed, guarantee, history)
            .isNotInstanceOf(Verdict.Violated.class);
        if (content != Content.LIKES) {
          assertThat(verdict).isInstanceOf(Verdict.Holds.class);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Content.class)
  void aStoreThatKeepsTheOrderOfEachReplicaIsNotAccusedOfBreakingPram(Content content) {
    int causal = 0;
    for (long seed = 0; seed < 150; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Behaviour behaviour =
          new Behaviour(content, Delivery.ORDERED, Sessions.STAY, random.nextBoolean());
      History history =
          new MergingStore(random, behaviour, 1 + random.nextInt(8), 3, 5)
              .run(40 + random.nextInt(60));
      Specification<?> type = type(content);
      assertThat(Checker.of(Consistency.PRAM, type).check(history, Budget.STANDARD))
          .as("seed %d: %s", seed, history)
          .isNotInstanceOf(Verdict.Violated.class);
      causal +=
          Checker.of(Consistency.CAUSAL, type).check(history, Budget.STANDARD)
                  instanceof Verdict.Violated
              ? 1
              : 0;
    }
    assertThat(causal)
        .as("histories that are not causal")
        .matches(count -> content == Content.LIKES ? count == 0 : count > CASES / 8000);
  }

  /** Nobody can tell which of equal numbers make up a count. */
  @Test
  void boundsOfCountsAreRight() {
    Map<Consistency, Integer> violations = new EnumMap<>(Consistency.class);
    for (long seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      History history =
          new MergingStore(random, behaviour(Content.LIKES, random), 3, 1, 10)
              .run(1 + random.nextInt(9));
      NaiveViews views = new NaiveViews(history, new Counter(0));
      for (Consistency guarantee : GUARANTEES) {
        Verdict verdict = Checker.of(guarantee, new Counter(0)).check(history, Budget.STANDARD);
        boolean exact =
            guarantee == Consistency.READ_YOUR_WRITES
                || guarantee == Consistency.MONOTONIC_READS
                || views.additions() < 2;
        if (verdict instanceof Verdict.Violated || exact) {
          // What no views explain that keep the order of sessions, none do that keep more.
          assertThat(verdict instanceof Verdict.Holds)
              .as("seed %d, %s: %s gives %s", seed, guarantee, history, verdict)
              .isEqualTo(views.satisfies(exact ? guarantee : Consistency.PRAM));
        }
        if (verdict instanceof Verdict.Violated(Witness.OfCalls witness)) {
          violations.merge(guarantee, 1, Integer::sum);
          assertThat(history.calls()).containsAll(witness.calls());
        }
      }
    }
    assertThat(violations).containsKeys(Consistency.READ_YOUR_WRITES, Consistency.CAUSAL);
  }

  @ParameterizedTest
  @EnumSource(names = {"SETS", "COUNTERS"})
  void sequentialConsistencyImpliesThemAll(Content content) {
    int sequential = 0;
    for (long seed = 0; seed < CASES / 4; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Specification<?> type = type(content);
      History history = small(behaviour(content, random), random);
      if (Checker.of(Consistency.SEQUENTIAL, type).check(history, Budget.STANDARD)
          instanceof Verdict.Holds) {
        sequential++;
        for (Consistency guarantee : GUARANTEES) {
          assertThat(Checker.of(guarantee, type).check(history, Budget.STANDARD))
              .as("seed %d, %s: %s", seed, guarantee, history)
              .isInstanceOf(Verdict.Holds.class);
        }
      }
    }
    assertThat(sequential).isGreaterThan(CASES / 40);
  }
}
