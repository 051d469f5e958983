package dev.synod.spring.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.TaskSurvey.Load;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BacklogHistoryTest {

  @Test
  void aChartCoversAtMostAnHourAndEndsWithTheLatestSample() {
    AtomicLong now = new AtomicLong();
    BacklogHistory history = new BacklogHistory(now::get);
    for (long second = 0; second <= 7_200; second++) {
      now.set(Duration.ofSeconds(second).toNanos());
      QueueStatistics counts = new QueueStatistics(second, Duration.ZERO, 0, 0);
      history.add(Map.of("mail", new Load(counts, 0, true)));
    }

    BacklogHistory.Chart chart = history.chart(List.of("mail", "idle"));

    assertThat(chart.agesMillis()).hasSizeBetween(100, 120).endsWith(0L);
    assertThat(chart.agesMillis().getFirst()).isBetween(3_500_000L, 3_600_000L);
    assertThat(chart.backlogs().get("mail")).isSorted().endsWith(7_200L);
    assertThat(chart.backlogs().get("idle")).containsOnly(0L);
  }
}
