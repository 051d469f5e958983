package dev.synod.patterns.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@Scaled
class PermitsPropertyTest {

  @Test
  void stripesCountLikeOneNumber() {
    for (long seed = 0; seed < Cases.of(50, 200); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int limit = random.nextInt(1, 40);
      Permits permits = new Permits(limit, random.nextInt(1, 20));
      int inUse = 0;
      for (int step = 0; step < 300; step++) {
        switch (random.nextInt(5)) {
          case 0 -> {
            limit = random.nextInt(1, 40);
            permits.resize(limit);
          }
          case 1, 2 -> {
            if (inUse > 0) {
              permits.giveBack();
              inUse--;
            }
          }
          default -> {
            boolean taken = permits.take();
            assertThat(taken).as("seed %d, step %d", seed, step).isEqualTo(inUse < limit);
            inUse += taken ? 1 : 0;
          }
        }
        assertThat(permits.inUse()).as("seed %d, step %d", seed, step).isEqualTo(inUse);
      }
    }
  }

  @Test
  void threadsNeverHaveMorePermitsThanThereAre() throws InterruptedException {
    Permits permits = new Permits(3);
    AtomicInteger inUse = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int number = 0; number < 8; number++) {
      threads.add(
          Thread.ofPlatform()
              .start(() -> {
                for (int round = 0; round < 20_000; round++) {
                  if (permits.take()) {
                    most.accumulateAndGet(inUse.incrementAndGet(), Math::max);
                    inUse.decrementAndGet();
                    permits.giveBack();
                  }
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(most.get()).isBetween(1, 3);
    assertThat(permits.inUse()).isZero();
  }
}
