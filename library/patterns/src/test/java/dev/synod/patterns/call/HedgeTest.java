package dev.synod.patterns.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.idempotency.IdempotencyKey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Attempts in threads of their own: hedges, and stages. */
class HedgeTest {

  private final VirtualHost host = new VirtualHost(1);
  private final Deadlines deadlines = new Deadlines(host);
  private final AtomicInteger asked = new AtomicInteger();
  private final List<String> seen = new ArrayList<>();

  private CallsBuilder calls() {
    return Calls.to("search").deadlines(deadlines).maxAttempts(1);
  }

  /** Each attempt takes its time, and the answer is its number. */
  private Attempt<Integer, IOException> taking(int... millis) {
    return () -> {
      int number = asked.getAndIncrement();
      try {
        host.signal().awaitUntil(host.nanoTime() + millis[number] * 1_000_000L);
      } catch (InterruptedException interrupted) {
        seen.add(number + " cancelled");
        throw new IOException(interrupted);
      }
      return number;
    };
  }

  private Duration time(VirtualHost.Work work) throws Exception {
    long before = host.nanoTime();
    work.run();
    return Duration.ofNanos(host.nanoTime() - before);
  }

  @Test
  void aSlowAttemptIsOvertakenAndCancelled() {
    host.run(() -> {
      Calls calls = calls().hedgeAfter(Duration.ofMillis(20)).build();
      Duration time = time(() -> assertThat(calls.idempotent(taking(500, 5))).isOne());
      assertThat(time).isEqualTo(Duration.ofMillis(25));
      host.sleep(Duration.ofMillis(1));
      assertThat(seen).containsExactly("0 cancelled");
    });
  }

  @Test
  void aCallEndsAtItsDeadlineThoughItsAttemptIgnoresInterrupts() {
    host.run(() -> {
      Calls calls = calls().inOwnThreads().timeoutDuration(Duration.ofMillis(160)).build();
      Attempt<Integer, IOException> deaf =
          () -> {
            long end = host.nanoTime() + Duration.ofSeconds(3).toNanos();
            while (host.nanoTime() - end < 0) {
              try {
                host.signal().awaitUntil(end);
              } catch (InterruptedException ignored) {
                // It goes on.
              }
            }
            return 1;
          };
      List<VirtualHost.Work> ways =
          List.of(
              () -> calls.idempotent(deaf),
              () -> calls.once(deaf),
              () -> calls.keyed(new IdempotencyKey("order-17"), key -> deaf.run()));
      for (VirtualHost.Work way : ways) {
        Duration time =
            time(() -> assertThatThrownBy(way::run).isInstanceOf(DeadlineExceededException.class));
        assertThat(time).isBetween(Duration.ofMillis(130), Duration.ofMillis(160));
      }
    });
  }

  @Test
  void aFastAttemptIsAlone() {
    host.run(() -> {
      Calls calls = calls().hedgeAfter(Duration.ofMillis(20)).build();
      assertThat(calls.idempotent(taking(19))).isZero();
      assertThat(asked).hasValue(1);
    });
  }

  @Test
  void aFastFailureDoesNotWin() {
    host.run(() -> {
      Calls calls = calls().hedgeAfter(Duration.ofMillis(20)).build();
      int answer =
          calls.idempotent(() -> {
            int number = taking(50, 1).run();
            if (number == 1) {
              throw new IOException("away");
            }
            return number;
          });
      assertThat(answer).isZero();
    });
  }

  @Test
  void anAnswerThatComesWithAnInterruptIsNotLost() {
    host.run(() -> {
      Calls calls = calls().hedgeAfter(Duration.ofMillis(20)).build();
      Host.Task caller = host.current();
      int answer =
          calls.idempotent(() -> {
            caller.interrupt();
            return 7;
          });
      assertThat(answer).isEqualTo(7);
      assertThatThrownBy(host::throwIfInterrupted).isInstanceOf(InterruptedException.class);
    });
  }

  @Test
  void onlyACallThatSaysSoIsHedged() {
    host.run(() -> {
      Calls calls = calls().hedgeAfter(Duration.ofMillis(20)).build();
      assertThat(calls.once(taking(500))).isZero();
      assertThat(asked).hasValue(1);
    });
  }

  @Test
  void theDelayIsThe95thPercentileOfWhatWasMeasured() {
    host.run(() -> {
      Calls calls = calls().hedgeAfterP95().build();
      for (int call = 0; call < 200; call++) {
        int took = call % 10 == 0 ? 40 : 10;
        asked.set(0);
        calls.idempotent(taking(took, 40));
      }
      asked.set(0);
      Duration time = time(() -> calls.idempotent(taking(900, 0)));
      assertThat(time).isBetween(Duration.ofMillis(40), Duration.ofMillis(46));
    });
  }

  @Test
  void bothEndAtTheDeadline() {
    host.run(() -> {
      Calls calls =
          calls().hedgeAfter(Duration.ofMillis(20)).timeoutDuration(Duration.ofMillis(100)).build();
      assertThatThrownBy(() -> calls.idempotent(taking(900, 900)))
          .isInstanceOf(DeadlineExceededException.class);
      host.sleep(Duration.ofMillis(1));
      assertThat(seen).containsExactlyInAnyOrder("0 cancelled", "1 cancelled");
    });
  }

  // ---- stages

  @Test
  void aStageThatFailsIsRetried() {
    host.run(() -> {
      CompletableFuture<Integer> answer =
          calls()
              .maxAttempts(3)
              .build()
              .async()
              .idempotent(() ->
                  asked.incrementAndGet() < 3
                      ? CompletableFuture.failedFuture(new IOException("away"))
                      : CompletableFuture.completedFuture(asked.get()));
      host.sleep(Duration.ofSeconds(1));
      assertThat(answer).isCompletedWithValue(3);
    });
  }

  @Test
  void aStageMayHaveAFutureThatIsDoneLater() {
    host.run(() -> {
      CompletableFuture<Integer> done = new CompletableFuture<>();
      CompletableFuture<Integer> stage =
          new CompletableFuture<>() {
            @Override
            public CompletableFuture<Integer> toCompletableFuture() {
              return done;
            }
          };
      CompletableFuture<Integer> answer = calls().build().async().once(() -> stage);
      host.sleep(Duration.ofMillis(1));
      stage.complete(7);
      host.sleep(Duration.ofMillis(1));
      done.complete(7);
      host.sleep(Duration.ofMillis(1));
      assertThat(answer).isCompletedWithValue(7);
    });
  }

  @Test
  void aStageThatNobodyWaitsForIsCancelled() {
    host.run(() -> {
      CompletableFuture<Integer> late = new CompletableFuture<>();
      CompletableFuture<Integer> unwanted = new CompletableFuture<>();
      CompletableFuture<Integer> replaced = new CompletableFuture<>();
      AsyncCalls calls = calls().build().async();

      CompletableFuture<Integer> first = calls.idempotent(() -> late);
      CompletableFuture<Integer> second = calls.once(() -> unwanted);
      CompletableFuture<Integer> third = calls.once(() -> replaced);
      host.sleep(Duration.ofMillis(1));
      second.cancel(true);
      third.complete(0);
      host.sleep(Duration.ofMillis(1));
      assertThat(unwanted).isCancelled();
      assertThat(replaced).isCancelled();
      host.sleep(Duration.ofSeconds(2));

      assertThat(late).isCancelled();
      assertThatThrownBy(first::join).hasCauseInstanceOf(DeadlineExceededException.class);
    });
  }

  @Test
  void aStageHasTheDeadlineOfTheThreadThatCalls() {
    host.run(() -> {
      CompletableFuture<Integer> never = new CompletableFuture<>();
      deadlines.within(
          Duration.ofMillis(50),
          () -> {
            CompletableFuture<Integer> answer = calls().build().async().once(() -> never);
            host.sleep(Duration.ofMillis(10));
            assertThat(answer).isNotDone();
            return answer;
          });
      host.sleep(Duration.ofMillis(41));
      assertThat(never).isCancelled();
    });
  }
}
