package dev.synod.prover.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WorkersTest {

  /** There are more tasks than could ever be done. */
  @Test
  @Timeout(60)
  void anInterruptEndsItAfterTheTasksInProgress() {
    AtomicLong taken = new AtomicLong();
    Thread caller = Thread.currentThread();

    Workers.run(
        0,
        Long.MAX_VALUE / 2,
        2,
        number -> {
          if (number == 100) {
            caller.interrupt();
          }
          return number;
        },
        number -> {
          assertThat(Thread.currentThread().isInterrupted()).isFalse();
          return taken.incrementAndGet() > 0;
        },
        () -> false);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(taken).hasValueGreaterThanOrEqualTo(100);
  }
}
