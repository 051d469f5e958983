package dev.synod.patterns.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.FaultyStore.Fault;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Processes that read and write, crash, and are paused beyond their leases, with lost messages. */
@Scaled
@Large
class ReadWriteLockPropertyTest {

  private static final int SEEDS = Cases.of(75, 300);
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final Duration WAIT = Duration.ofSeconds(5);

  private final List<String> violations = new ArrayList<>();
  private int reads;
  private int writes;

  /** One run: what is inside, and the greatest tokens that have entered. */
  private final class Run {
    private final LockFixture fixture;
    private final SplittableRandom random;
    private final long seed;
    private final List<LockHandle> readers = new ArrayList<>();
    private final List<LockHandle> writers = new ArrayList<>();
    private long greatestOfWriters;
    private long greatestOfReaders;

    Run(long seed) {
      this.seed = seed;
      this.fixture = new LockFixture(seed);
      this.random = new SplittableRandom(seed);
      fixture.watched = random.nextBoolean();
    }

    void run() {
      fixture.host.run(() -> {
        for (int process = 0; process < 4; process++) {
          ReadWriteLock lock = new ReadWriteLock(fixture.leases, Purpose.EFFICIENCY, 3);
          fixture.start(() -> live(lock));
        }
        for (int i = 0; i < 200; i++) {
          fixture.way = Duration.ofNanos(random.nextLong(20_000_000));
          if (random.nextInt(3) == 0) {
            fixture.faults.add(Fault.values()[random.nextInt(Fault.values().length)]);
          }
          fixture.host.sleep(Duration.ofMillis(random.nextInt(100)));
        }
      });
    }

    private void live(ReadWriteLock lock) throws InterruptedException {
      for (int round = 0; round < 15; round++) {
        boolean write = random.nextBoolean();
        try {
          (write
                  ? lock.acquireToWrite("page", LEASE, WAIT)
                  : lock.acquireToRead("page", LEASE, WAIT))
              .ifPresent(handle -> inside(handle, write));
        } catch (StoreException unanswered) {
          // Another round.
        }
        fixture.host.sleep(Duration.ofMillis(random.nextInt(50)));
      }
    }

    private void inside(LockHandle handle, boolean write) {
      if (handle.remaining().isZero()) {
        return; // what is entered too late is not used
      }
      (write ? writers : readers).add(handle);
      checkExclusion();
      checkToken(handle.token(), write);
      switch (random.nextInt(4)) {
        case 0 -> fixture.host.sleep(LEASE.multipliedBy(2)); // paused, and does not know
        case 1 -> {
          fixture.host.sleep(Duration.ofMillis(random.nextInt(500)));
          return; // crashed: never released
        }
        default -> fixture.host.sleep(Duration.ofMillis(random.nextInt(500)));
      }
      checkExclusion();
      handle.release();
    }

    private void checkExclusion() {
      readers.removeIf(handle -> handle.remaining().isZero());
      writers.removeIf(handle -> handle.remaining().isZero());
      if (writers.size() > 1 || (!writers.isEmpty() && !readers.isEmpty())) {
        violations.add("seed " + seed + ": " + writers + " write while " + readers + " read");
      }
    }

    private void checkToken(long token, boolean write) {
      boolean grown =
          write
              ? token > greatestOfWriters && token > greatestOfReaders
              : token > greatestOfWriters && token >= greatestOfReaders;
      if (!grown) {
        violations.add("seed " + seed + ": token " + token + (write ? " writes" : " reads"));
      }
      if (write) {
        writes++;
        greatestOfWriters = Math.max(greatestOfWriters, token);
      } else {
        reads++;
        greatestOfReaders = Math.max(greatestOfReaders, token);
      }
    }
  }

  @Test
  void readersAndWritersExcludeEachOtherAndTokensTellTheirOrder() {
    for (long seed = 0; seed < SEEDS; seed++) {
      new Run(seed).run();
    }
    assertThat(violations).isEmpty();
    assertThat(reads).isGreaterThan(SEEDS * 5);
    assertThat(writes).isGreaterThan(SEEDS * 5);
  }
}
