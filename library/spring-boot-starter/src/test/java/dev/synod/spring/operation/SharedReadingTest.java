package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.StoreException;
import dev.synod.spring.operation.SharedReading.Result;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedReadingTest {
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile Runnable query = () -> {};
  private final SharedReading<Integer> reading =
      new SharedReading<>(
          () -> {
            query.run();
            return reads.incrementAndGet();
          },
          9,
          now::get);

  private void pass(int seconds) {
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  private Result<Integer> request() throws InterruptedException {
    reading.refresh();
    return reading.await();
  }

  @Test
  void requestsShareAReadUntilItIsOldOrAnOperatorActs() throws InterruptedException {
    assertThat(request().value()).contains(1);
    pass(1);
    assertThat(request().value()).contains(1);
    pass(1);
    assertThat(request().value()).contains(2);
    reading.outdate();
    assertThat(request().value()).contains(3);
  }

  @Test
  void aSlowReadIsRepeatedAfterNineTimesItsDuration() throws InterruptedException {
    query = () -> pass(1);
    request();
    pass(8);
    assertThat(request().value()).contains(1);
    pass(1);
    assertThat(request().value()).contains(2);
  }

  @Test
  void aReadThatHangsIsNeitherAwaitedNorRepeated() throws InterruptedException {
    request();
    CompletableFuture<String> reply = new CompletableFuture<>();
    query = reply::join;
    pass(2);
    reading.refresh();
    pass(60);
    reading.outdate();
    try {
      Result<Integer> result = request();

      assertThat(result.value()).contains(1);
      assertThat(result.age()).hasSeconds(62);
    } finally {
      reply.complete("");
    }
  }

  @Test
  void aFailureReplacesTheEarlierResult() throws InterruptedException {
    request();
    query =
        () -> {
          throw new StoreException("connection refused", true, null);
        };
    pass(2);

    assertThat(request()).isEqualTo(Result.failed("connection refused"));
  }
}
