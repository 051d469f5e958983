package dev.synod.patterns.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.Host;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whoever is interrupted gets no lock, unless the store has granted it already. */
class InterruptTest {

  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final Duration WAIT = Duration.ofSeconds(1);

  private LockFixture fixture;
  private DistributedLock lock;
  private LockOwner owner;
  private Semaphore semaphore;
  private ReadWriteLock shared;

  @BeforeEach
  void begin() {
    begin(5);
  }

  private void begin(long seed) {
    fixture = new LockFixture(seed);
    lock = new DistributedLock(fixture.leases, Purpose.EFFICIENCY);
    owner = lock.owner();
    semaphore = new Semaphore(fixture.leases, Purpose.EFFICIENCY, 3);
    shared = new ReadWriteLock(fixture.leases, Purpose.EFFICIENCY, 3);
  }

  /** All ways to ask for a lock that is free. */
  enum Way {
    LOCK_AT_ONCE,
    LOCK_WAITING,
    OWNER,
    PERMIT_AT_ONCE,
    PERMIT_WAITING,
    READ_AT_ONCE,
    READ_WAITING,
    WRITE_AT_ONCE,
    WRITE_WAITING
  }

  private Optional<LockHandle> ask(Way way) throws InterruptedException {
    return switch (way) {
      case LOCK_AT_ONCE -> lock.tryAcquire("stock", LEASE);
      case LOCK_WAITING -> lock.acquire("stock", LEASE, WAIT);
      case OWNER -> owner.tryAcquire("stock", LEASE);
      case PERMIT_AT_ONCE -> semaphore.tryAcquire("stock", LEASE);
      case PERMIT_WAITING -> semaphore.acquire("stock", LEASE, WAIT);
      case READ_AT_ONCE -> shared.acquireToRead("stock", LEASE, Duration.ZERO);
      case READ_WAITING -> shared.acquireToRead("stock", LEASE, WAIT);
      case WRITE_AT_ONCE -> shared.acquireToWrite("stock", LEASE, Duration.ZERO);
      case WRITE_WAITING -> shared.acquireToWrite("stock", LEASE, WAIT);
    };
  }

  private boolean isInterrupted() {
    try {
      fixture.host.throwIfInterrupted();
      return false;
    } catch (InterruptedException interrupted) {
      return true;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aThreadThatIsInterruptedAlreadyGetsNothingAndSendsNothing(Way way) {
    fixture.host.run(() -> {
      fixture.host.current().interrupt();

      assertThatThrownBy(() -> ask(way)).isInstanceOf(InterruptedException.class);

      assertThat(isInterrupted()).as("cleared by being thrown").isFalse();
      assertThat(fixture.calls).isZero();
      assertThat(ask(way)).isPresent();
    });
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"READ_AT_ONCE", "READ_WAITING"})
  void whatIsGrantedMeanwhileIsKept(Way way) {
    fixture.host.run(() -> {
      Host.Task self = fixture.host.current();
      fixture.start(() -> {
        fixture.host.sleep(fixture.way.dividedBy(2));
        self.interrupt();
      });

      Optional<LockHandle> granted = ask(way);

      assertThat(granted).isPresent();
      assertThat(isInterrupted()).as("left to whatever comes next").isTrue();
      assertThat(granted.orElseThrow().release()).isTrue();
    });
  }

  /** Interrupts at each moment of a request on its way. */
  @ParameterizedTest
  @EnumSource
  void whoeverIsInterruptedLeavesNothingBehind(Way way) {
    for (int micros = 500; micros < 10_000; micros += 1_000) {
      begin(micros);
      interruptAfter(Duration.ofNanos(1_000L * micros), way);
    }
  }

  private void interruptAfter(Duration time, Way way) {
    fixture.host.run(() -> {
      Host.Task self = fixture.host.current();
      fixture.start(() -> {
        fixture.host.sleep(time);
        self.interrupt();
      });
      assertThatThrownBy(
              () -> {
                ask(way).ifPresent(LockHandle::release);
                fixture.host.signal().awaitUntil(fixture.host.nanoTime() + WAIT.toNanos());
              })
          .isInstanceOf(InterruptedException.class);
      assertThat(lock.tryAcquire("stock", LEASE)).isPresent();
      assertThat(shared.acquireToWrite("stock", LEASE, Duration.ZERO)).isPresent();
    });
  }
}
