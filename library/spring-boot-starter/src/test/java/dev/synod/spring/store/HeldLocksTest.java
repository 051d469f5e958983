package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** What becomes of locks when the context closes. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class HeldLocksTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final ApplicationContextRunner instances = Applications.withDatabase();

  /** Acquires a lock in a thread of its own, which ends when it may. */
  private Thread acquireAndWait(CountDownLatch mayEnd) {
    CountDownLatch acquired = new CountDownLatch(1);
    Thread[] holder = new Thread[1];
    instances.run(first -> {
      DistributedLock lock = first.getBean(DistributedLock.class);
      holder[0] =
          Thread.startVirtualThread(() -> {
            try {
              assertThat(lock.tryAcquire("stock", MINUTE)).isPresent();
              acquired.countDown();
              mayEnd.await();
            } catch (InterruptedException lost) {
              Thread.currentThread().interrupt();
            }
          });
      acquired.await();
      if (mayEnd.getCount() == 0) {
        holder[0].join();
      }
    });
    return holder[0];
  }

  private void assertThatTheNextInstanceGetsIt(boolean expected) {
    instances.run(second ->
        assertThat(second.getBean(DistributedLock.class).tryAcquire("stock", MINUTE).isPresent())
            .isEqualTo(expected));
  }

  @Test
  void whoIsStillAtWorkKeepsItsLock() throws InterruptedException {
    CountDownLatch mayEnd = new CountDownLatch(1);
    Thread holder = acquireAndWait(mayEnd);
    assertThatTheNextInstanceGetsIt(false);
    mayEnd.countDown();
    holder.join();
  }

  @Test
  void whatAThreadHasLeftBehindIsGivenBack() {
    acquireAndWait(new CountDownLatch(0));
    assertThatTheNextInstanceGetsIt(true);
  }
}
