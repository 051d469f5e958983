package dev.synod.patterns.conformance;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Real workers and producers that race each other. */
public interface TaskWorkerContract extends TaskStoreUnderTest {

  /** Returns the seeds of the runs. A longer test can return more. */
  default LongStream seeds() {
    return LongStream.of(1);
  }

  @Test
  default void aStuckTransactionalHandlerLosesItsLocksAndNeverCommits() throws Exception {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    CountDownLatch locking = new CountDownLatch(1);
    TaskOptions options = TaskOptions.DEFAULT.withTimeout(Duration.ofSeconds(1));
    try (TaskQueues queues = TaskQueues.over(store(), Observer.none())) {
      Tasks<String> jobs = queues.of("jobs", ResultCodec.text());
      committed(connection -> jobs.in(connection).add("hung", ""));
      jobs.handleInTransaction(
          options,
          (job, attempt, connection) -> {
            if (locking.getCount() > 0) {
              store().add(connection, List.of(task("locked"), task("before")));
              locking.countDown();
              release.join();
              store().add(connection, List.of(task("after")));
            }
          });
      try {
        locking.await();
        await(
            "the attempt is abandoned",
            () ->
                store()
                    .find("jobs", "hung")
                    .orElseThrow()
                    .note()
                    .contains("ignored the interrupt"));
        add(task("locked"));
      } finally {
        release.complete(true);
      }
      await("the handler returns", () -> queues.problems().isEmpty());
    }
    claimOnly("locked");
  }

  @Test
  default void racingWorkersRunEveryTaskInTheOrderOfItsKey() throws Exception {
    for (long seed : seeds().toArray()) {
      new TaskRace(this, seed).run();
    }
  }
}
