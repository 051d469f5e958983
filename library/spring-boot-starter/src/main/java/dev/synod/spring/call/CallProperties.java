package dev.synod.spring.call;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for calls to other services.
 *
 * @param calls Settings of each service, by its name.
 */
@ConfigurationProperties("synod")
public record CallProperties(@DefaultValue Map<String, Service> calls) {

  /**
   * How one service is called.
   *
   * @param deadline Time for a call with all attempts and waits. By default the longest that they
   *     can take.
   * @param timeoutDuration Timeout of one attempt.
   * @param maxAttempts Number of attempts, including the first.
   * @param waitDuration Longest wait before the second attempt, which doubles with each.
   * @param retryBudget Share of the calls that may be retried, 0 to 1.
   * @param hedgeAfter Time after which a second attempt is sent while the first is running. Off by
   *     default.
   * @param limited Whether to limit concurrent calls, with a limit that adapts to the latency.
   */
  public record Service(
      @Nullable Duration deadline,
      @DefaultValue("1s") Duration timeoutDuration,
      @DefaultValue("3") int maxAttempts,
      @DefaultValue("100ms") Duration waitDuration,
      @DefaultValue("0.1") double retryBudget,
      @Nullable Duration hedgeAfter,
      @DefaultValue("false") boolean limited) {}
}
