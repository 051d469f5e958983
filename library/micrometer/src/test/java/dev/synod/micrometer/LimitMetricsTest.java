package dev.synod.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.Criticality;
import dev.synod.patterns.limit.LimitOptions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LimitMetricsTest {

  @Test
  void theStateOfALimitCanBeRead() throws InterruptedException {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    AdaptiveLimit limit = new AdaptiveLimit(new JvmHost(), LimitOptions.fixed(1));
    new LimitMetrics("search", limit).bindTo(registry);
    limit.tryAcquire();
    limit.acquire(Criticality.SHEDDABLE_PLUS, Duration.ZERO);

    assertThat(registry.get("synod.limit").tag("name", "search").gauge().value()).isEqualTo(1);
    assertThat(registry.get("synod.limit.in.use").gauge().value()).isEqualTo(1);
    assertThat(registry.get("synod.limit.waiting").gauge().value()).isZero();
    assertThat(registry.get("synod.limit.latency").timeGauge().value()).isZero();
    assertThat(
            registry
                .get("synod.limit.refused")
                .tag("criticality", "sheddable-plus")
                .functionCounter()
                .count())
        .isEqualTo(1);
  }
}
