package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pauses, rate limits, and the outlook of idle queues. */
public interface TaskPauseContract extends TaskStoreUnderTest {

  private Dispatch.Result dispatch(int limit, Optional<RateLimit> rate) {
    Poll request = new Poll(QUEUE, List.of(), List.of(), LONG, limit, 0);
    return store().dispatch(new Dispatch(request, List.of(), rate));
  }

  private Outlook outlook() {
    return store().outlook(List.of(QUEUE)).get(QUEUE);
  }

  @Test
  default void aPausedQueueAcceptsAndSettlesTasksButHandsOutNone() {
    add(task("running", "key"));
    TaskLease running = claimOnly("running");
    assertThat(store().pause(QUEUE, "ann: \u20ac")).isTrue();
    add(task("next", "key"), new NewTask("other", "a", null, Bytes.EMPTY, Duration.ZERO));
    committed(connection -> store().add(connection, List.of(task("urgent")), new Lane(9, "t")));

    assertThat(renew(running, LONG)).isEmpty();
    finish(running);

    assertThat(stored("running").state()).isEqualTo(TaskState.COMPLETED);
    assertThat(claimAll()).isEmpty();
    assertThat(dispatch(1, Optional.empty()).paused()).isTrue();
    assertThat(outlook().nextDue()).isEmpty();
    assertThat(store().poll(new Poll("other", List.of(), List.of(), LONG, 1, 0)).claimed())
        .hasSize(1);
    assertThat(store().resume(QUEUE)).isTrue();
    assertThat(ids(claimAll())).containsExactly("urgent", "next");
  }

  @Test
  default void aRepeatedPauseKeepsTheFirstNoteAndARepeatedResumeSaysSo() {
    assertThat(store().resume(QUEUE)).isFalse();
    assertThat(store().pause(QUEUE, "\u20ac".repeat(1_000))).isTrue();
    assertThat(store().pause(QUEUE, "bob")).isFalse();
    assertThat(store().pause("Another", "bob")).isTrue();

    assertThat(store().pauses())
        .allMatch(pause -> !pause.age().isNegative() && pause.age().compareTo(LONG) < 0)
        .extracting(Pause::queue, Pause::note)
        .containsExactly(tuple("Another", "bob"), tuple(QUEUE, "\u20ac".repeat(1_000)));
    assertThat(store().resume(QUEUE)).isTrue();
    assertThat(store().resume(QUEUE)).isFalse();
    assertThat(store().pauses()).extracting(Pause::queue).containsExactly("Another");
  }

  @Test
  default void aRateLimitWithholdsTasksUntilTheNextPermitEvenAfterAResume() {
    Optional<RateLimit> rate = Optional.of(new RateLimit(2, LONG));
    assertThat(dispatch(9, rate).response().claimed()).isEmpty();
    add(task("a"), task("b"));

    assertThat(ids(dispatch(9, rate).response().claimed())).containsExactly("a");
    store().pause(QUEUE, "ann");
    store().resume(QUEUE);
    Poll.Response withheld = dispatch(9, rate).response();

    assertThat(withheld.claimed()).isEmpty();
    assertThat(withheld.nextDue().orElseThrow())
        .isBetween(Duration.ofMinutes(25), Duration.ofMinutes(31));
    Optional<RateLimit> raised = Optional.of(new RateLimit(100, Duration.ofSeconds(1)));
    await("a higher limit applies", () -> !dispatch(9, raised).response().claimed().isEmpty());
  }

  @Test
  default void concurrentPollsShareARateLimit() throws InterruptedException {
    add(IntStream.range(0, 41).mapToObj(n -> task("t" + n)).toArray(NewTask[]::new));
    Optional<RateLimit> rate = Optional.of(new RateLimit(40, Duration.ofMillis(400)));
    AtomicInteger claimed = new AtomicInteger();
    Runnable worker =
        () ->
            await(
                "all tasks are claimed",
                () -> claimed.addAndGet(dispatch(9, rate).response().claimed().size()) == 41);
    long began = System.nanoTime();

    List<Thread> workers =
        IntStream.range(0, 3).mapToObj(n -> Thread.ofPlatform().start(worker)).toList();
    for (Thread thread : workers) {
      thread.join();
    }

    assertThat(claimed).hasValue(41);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(395));
  }

  @Test
  default void theOutlookTellsWhenEachQueueHasWork() {
    add(task("later", null, LONG), new NewTask("other", "a", null, Bytes.EMPTY, Duration.ZERO));

    Map<String, Outlook> all = store().outlook(List.of("empty", QUEUE, "other"));

    assertThat(all.get("empty")).isEqualTo(new Outlook(Optional.empty(), Optional.empty()));
    assertThat(all.get("other").nextDue()).contains(Duration.ZERO);
    assertThat(all.get(QUEUE).nextDue().orElseThrow()).isBetween(Duration.ofMinutes(50), LONG);
    assertThat(all.get(QUEUE).oldestFinished()).isEmpty();
  }

  @Test
  default void theOutlookShowsExpiredLeasesReleasedKeysAndFinishedTasks() {
    add(task("first", "key"), task("second", "key"));
    TaskLease first = claimOnly("first");
    assertThat(outlook().nextDue().orElse(LONG)).isPositive();

    renew(first, SHORT);
    await("the lease expires", () -> outlook().nextDue().filter(Duration::isZero).isPresent());
    assertThat(complete(claimOnly("first"))).isTrue();

    assertThat(outlook().nextDue()).contains(Duration.ZERO);
    claimOnly("second");
    assertThat(outlook().oldestFinished().orElseThrow()).isBetween(Duration.ZERO, LONG);
    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 9)).isEqualTo(1);
    assertThat(outlook().oldestFinished()).isEmpty();
  }
}
