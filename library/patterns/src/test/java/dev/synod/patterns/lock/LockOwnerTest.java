package dev.synod.patterns.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.observation.Event;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LockOwnerTest {

  private static final Duration LEASE = Duration.ofSeconds(3);

  private final LockFixture fixture = new LockFixture(8);
  private final DistributedLock lock = new DistributedLock(fixture.leases, Purpose.EFFICIENCY);
  private final LockOwner owner = lock.owner();

  @Test
  void aReentrySendsNothingAndKeepsTheToken() {
    fixture.host.run(() -> {
      LockHandle outer = owner.tryAcquire("stock", LEASE).orElseThrow();
      fixture.calls = 0;

      LockHandle inner = owner.tryAcquire("stock", LEASE).orElseThrow();

      assertThat(fixture.calls).isZero();
      assertThat(inner.token()).isEqualTo(outer.token());
      assertThat(fixture.entry("lock/stock").revision()).isEqualTo(outer.token());
    });
  }

  @Test
  void theLastHandleReleasesWhateverTheOrder() {
    fixture.host.run(() -> {
      LockHandle outer = owner.tryAcquire("stock", LEASE).orElseThrow();
      LockHandle inner = owner.tryAcquire("stock", LEASE).orElseThrow();

      assertThat(outer.release()).isFalse();
      assertThat(outer.remaining()).isZero();
      assertThat(inner.remaining()).isPositive();
      assertThat(lock.tryAcquire("stock", LEASE)).isEmpty();
      assertThat(outer.release()).as("twice is once").isFalse();
      assertThat(lock.tryAcquire("stock", LEASE)).isEmpty();

      assertThat(inner.release()).isTrue();
      LockHandle next = owner.tryAcquire("stock", LEASE).orElseThrow();
      assertThat(next.token()).isGreaterThan(inner.token());
      assertThat(fixture.seen(Event.LockReleased.class)).hasSize(1);
    });
  }

  @Test
  void whatIsReleasedIsForgotten() {
    fixture.host.run(() -> {
      for (int order = 0; order < 100; order++) {
        LockHandle outer = owner.tryAcquire("order " + order, LEASE).orElseThrow();
        owner.tryAcquire("order " + order, LEASE).orElseThrow().release();
        assertThat(owner.holds).hasSize(1);
        outer.release();
      }
      assertThat(owner.holds).isEmpty();
    });
  }

  @Test
  void anotherOwnerOfTheSameThreadIsAnother() {
    fixture.host.run(() -> {
      assertThat(owner.tryAcquire("stock", LEASE)).isPresent();
      assertThat(lock.owner().tryAcquire("stock", LEASE)).isEmpty();
      assertThat(lock.tryAcquire("stock", LEASE)).isEmpty();
    });
  }

  @Test
  void aLockThatWasLostIsNotEnteredAgain() {
    fixture.host.run(() -> {
      assertThat(owner.tryAcquire("stock", LEASE)).isPresent();
      fixture.host.sleep(LEASE);
      assertThatThrownBy(() -> owner.tryAcquire("stock", LEASE))
          .isInstanceOf(LeaseLostException.class);
    });
  }

  @Test
  void scopesNest() {
    fixture.host.run(() -> {
      long[] tokens = new long[2];
      owner.executeWithLock(
          "stock",
          LEASE,
          LEASE,
          outer -> {
            tokens[0] = outer.token();
            owner.executeWithLock(
                "stock",
                LEASE,
                LEASE,
                inner -> {
                  tokens[1] = inner.token();
                  fixture.host.sleep(LEASE.multipliedBy(2));
                  return 1;
                });
            assertThat(outer.remaining()).isPositive();
            assertThat(fixture.entry("lock/stock").held()).isTrue();
            fixture.host.sleep(LEASE.multipliedBy(2));
            return 1;
          });
      assertThat(tokens[1]).isEqualTo(tokens[0]);
      assertThat(fixture.entry("lock/stock").released()).isTrue();
    });
  }
}
