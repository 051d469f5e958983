package dev.synod.patterns.conformance;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Real workers and producers that race each other. */
public interface TaskWorkerContract extends TaskStoreUnderTest {

  /** Returns the seeds of the runs. A longer test can return more. */
  default LongStream seeds() {
    return LongStream.of(1);
  }

  @Test
  default void racingWorkersRunEveryTaskInTheOrderOfItsKey() throws Exception {
    for (long seed : seeds().toArray()) {
      new TaskRace(this, seed).run();
    }
  }
}
