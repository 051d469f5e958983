package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.schedule.Recurring;
import dev.synod.spring.test.AutoConfigureTestTasks;
import dev.synod.testing.Large;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Line.JdbcSlice
@AutoConfigureTestTasks
@Import(RecurringSliceTest.Digest.class)
@TestPropertySource(properties = {"logging.level.root=error", "spring.main.banner-mode=off"})
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Line.Tier
@Large
class RecurringSliceTest {
  @Autowired TestTasks tasks;
  @Autowired Digest digest;

  static class Digest {
    volatile boolean isSent;

    @Recurring(name = "digest", cron = "0 0 2 * * *", zone = "UTC")
    void send() {
      isSent = true;
    }
  }

  @Test
  void aRecurringMethodOfAnImportedBeanRuns() {
    tasks.advance(Duration.ofHours(25));

    assertThat(digest.isSent).isTrue();
  }
}
