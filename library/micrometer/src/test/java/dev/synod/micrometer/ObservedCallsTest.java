package dev.synod.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.CallsBuilder;
import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.Criticality;
import dev.synod.patterns.limit.LimitOptions;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObservedCallsTest {

  private final ObservationRegistry registry = ObservationRegistry.create();

  /** What has ended: its name, that of the service, and the observation around it. */
  private final List<String> ended = Collections.synchronizedList(new ArrayList<>());

  @BeforeEach
  void observe() {
    registry
        .observationConfig()
        .observationHandler(
            new ObservationHandler<Observation.Context>() {
              @Override
              public void onStop(Observation.Context context) {
                var parent = context.getParentObservation();
                ended.add(
                    "%s %s%s"
                        .formatted(
                            context.getName(),
                            context.getLowCardinalityKeyValue("name").getValue(),
                            parent == null ? "" : " in " + parent.getContextView().getName()));
              }

              @Override
              public boolean supportsContext(Observation.Context context) {
                return true;
              }
            });
  }

  private Calls calls(String service, CallsBuilder settings) {
    return ObservedCalls.observe(settings.waitDuration(Duration.ZERO), service, registry, null)
        .build();
  }

  @Test
  void anAbandonedAttemptEndsItsSpanButKeepsItsPermit() {
    var bulkhead = new AdaptiveLimit(LimitOptions.fixed(1, 0)).admission(Criticality.CRITICAL);
    CallsBuilder settings =
        Calls.to("legacy").maxAttempts(1).timeoutDuration(Duration.ofMillis(20)).inOwnThreads();
    Calls legacy = ObservedCalls.observe(settings, "legacy", registry, bulkhead).build();
    CompletableFuture<String> response = new CompletableFuture<>();

    assertThat(legacy.idempotent(response::join, failure -> "fallback")).isEqualTo("fallback");

    assertThat(ended)
        .containsExactly("synod.attempt legacy in synod.calling", "synod.calling legacy");
    assertThat(registry.getCurrentObservation()).isNull();
    assertThatThrownBy(() -> legacy.idempotent(() -> "more"))
        .isInstanceOf(CallRefusedException.class);
    response.complete("late");
  }

  @Test
  void eachAttemptIsASpanInThatOfItsCall() throws Exception {
    Calls stock = calls("stock", Calls.to("stock"));
    List<String> answers = new ArrayList<>();

    stock.idempotent(() -> {
      answers.add("one");
      if (answers.size() == 1) {
        throw new IOException("reset");
      }
      return answers.size();
    });

    assertThat(ended)
        .containsExactly(
            "synod.attempt stock in synod.calling",
            "synod.attempt stock in synod.calling",
            "synod.calling stock");
    assertThat(registry.getCurrentObservation()).isNull();
  }

  @Test
  void whatAnAttemptDoesBelongsToIt() throws Exception {
    Calls orders = calls("orders", Calls.to("orders"));
    Calls stock = calls("stock", Calls.to("stock"));

    orders.once(() -> stock.once(() -> 1));

    assertThat(ended)
        .containsExactly(
            "synod.attempt stock in synod.calling",
            "synod.calling stock in synod.attempt",
            "synod.attempt orders in synod.calling",
            "synod.calling orders");
  }

  @Test
  void errorOfAnAttemptLeavesNoSpanOpen() throws Exception {
    Calls stock = calls("stock", Calls.to("stock"));
    assertThatThrownBy(() ->
            stock.once(() -> {
              throw new AssertionError();
            }))
        .isInstanceOf(AssertionError.class);

    stock.once(() -> 1);

    assertThat(ended)
        .containsExactly(
            "synod.attempt stock in synod.calling",
            "synod.calling stock",
            "synod.attempt stock in synod.calling",
            "synod.calling stock");
    assertThat(registry.getCurrentObservation()).isNull();
  }

  @Test
  void hedgesAreSpansOfTheSameCall() throws Exception {
    Calls stock = calls("stock", Calls.to("stock").hedgeAfter(Duration.ofMillis(1)));
    var second = new java.util.concurrent.CountDownLatch(2);

    stock.idempotent(() -> {
      second.countDown();
      second.await();
      return 1;
    });

    assertThat(ended).contains("synod.attempt stock in synod.calling", "synod.calling stock");
    assertThat(registry.getCurrentObservation()).isNull();
  }

  @Test
  void limitStillRefuses() {
    AdaptiveLimit limit = new AdaptiveLimit();
    Calls stock =
        ObservedCalls.observe(
                Calls.to("stock"),
                "stock",
                registry,
                new dev.synod.patterns.call.Admission() {
                  @Override
                  public long enter(long deadline) {
                    throw new CallRefusedException("full");
                  }

                  @Override
                  public void leave(long ticket, Ending ending) {
                    limit.admission(Criticality.CRITICAL).leave(ticket, ending);
                  }
                })
            .build();

    assertThatThrownBy(() -> stock.once(() -> 1)).isInstanceOf(CallRefusedException.class);
    assertThat(ended).containsExactly("synod.calling stock");
  }
}
