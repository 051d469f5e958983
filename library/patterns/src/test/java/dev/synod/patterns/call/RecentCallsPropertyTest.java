package dev.synod.patterns.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Scaled
class RecentCallsPropertyTest {

  /** Whatever comes when: the share of all calls, and ten more a minute. */
  @Test
  void theBudgetIsNeverExceeded() {
    for (int seed = 0; seed < Cases.of(20, 60); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      long start = random.nextLong();
      long now = start;
      AtomicLong clock = new AtomicLong(now);
      double share = random.nextInt(11) / 10.0;
      RecentCalls recentCalls = new RecentCalls(clock::get, share, 2);
      long calls = 0;
      long repeated = 0;
      for (int step = 0; step < 2_000; step++) {
        now += random.nextLong(1L << random.nextInt(1, 36));
        clock.set(now);
        if (random.nextBoolean()) {
          int more = random.nextInt(1, 65);
          calls += more;
          recentCalls.called(more);
        } else {
          for (int retry = random.nextInt(30); retry > 0 && recentCalls.repeat(); retry--) {
            repeated++;
          }
        }
        double minutes = (now - start) / 60e9;
        double most = share == 0 ? 0 : share * calls + RecentCalls.LEAST * (2 + minutes);
        assertThat((double) repeated).as("seed %d, step %d", seed, step).isLessThanOrEqualTo(most);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Jitter.class)
  void waitsAreDrawnFromTheirRange(Jitter jitter) {
    Backoff backoff = new Backoff(jitter, 100, 1_000, new AtomicLong(7));
    for (int round = 0; round < Cases.of(250, 1_000); round++) {
      long last = 0;
      for (int failures = 1; failures < 40; failures++) {
        long wait = backoff.waitNanos(failures, last);
        switch (jitter) {
          case FULL ->
              assertThat(wait).isBetween(0L, Math.min(1_000, 100L << Math.min(failures - 1, 20)));
          case DECORRELATED ->
              assertThat(wait).isBetween(100L, Math.min(1_000, 3 * Math.max(100, last)));
        }
        last = wait;
      }
    }
  }

  @Test
  void aPercentileIsAtMostAnEighthTooLong() {
    for (int seed = 0; seed < 50; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Latencies latencies = new Latencies();
      long most = 1L << random.nextInt(10, 40);
      for (int sample = 0; sample < 5_000; sample++) {
        latencies.add(random.nextLong(most));
      }
      assertThat((double) latencies.p95() / most).as("seed %d", seed).isBetween(0.9, 1.13);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-PT1S", "PT0S"})
  void badSettingsAreRefused(Duration time) {
    CallsBuilder builder = Calls.to("stock");
    assertThatThrownBy(() -> builder.timeoutDuration(time))
        .hasMessage("timeoutDuration must be at least 1 ms, but was %s".formatted(time));
    assertThatThrownBy(() -> builder.maxAttempts(0))
        .hasMessage("maxAttempts must be between 1 and 100, but was 0");
    assertThatThrownBy(() -> builder.retryBudget(Double.NaN))
        .hasMessage("retryBudget must be between 0 and 1, but was NaN");
    assertThatThrownBy(() -> builder.waitDuration(Duration.ofSeconds(-1)))
        .hasMessage("waitDuration must not be negative, but was PT-1S");
  }
}
