package dev.synod.spring.call;

import dev.synod.micrometer.LimitMetrics;
import dev.synod.micrometer.MicrometerCalls;
import dev.synod.micrometer.ObservedCalls;
import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.CallsBuilder;
import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.Criticality;
import dev.synod.patterns.limit.LimitOptions;
import dev.synod.patterns.limit.Rate;
import dev.synod.patterns.limit.SharedRateLimit;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.RateProperty;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.call.CallAutoConfiguration.Endpoint;
import dev.synod.spring.call.CallAutoConfiguration.Further;
import dev.synod.spring.call.CallAutoConfiguration.RetryOn;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The calls to one service. Its endpoints share a retry budget and a circuit breaker. */
final class Dependency {

  /**
   * The calls with the settings of one endpoint, or with those of the service.
   *
   * @param overHttp the same, with each attempt in its own thread
   * @param idempotent null if the HTTP method decides
   */
  record Target(Calls calls, Calls overHttp, @Nullable Boolean idempotent, boolean addsKey) {}

  private record Routed(Route route, Target target) {}

  private final String name;
  private final CallProperties.Service service;
  private final Further further;
  private final @Nullable KeySettings keys;
  private final @Nullable MeterRegistry meters;
  private final @Nullable ObservationRegistry observations;
  private final @Nullable SharedRateLimit permits;
  private final @Nullable Admission limit;
  private final Map<String, Admission> ownLimits = new TreeMap<>();
  private final Target whole;
  private final Map<String, Target> endpoints = new TreeMap<>();
  private final List<Routed> routes = new ArrayList<>();

  Dependency(
      String name,
      CallProperties.Service service,
      Further further,
      @Nullable KeySettings keys,
      Supplier<CoordinationStore> store,
      @Nullable MeterRegistry meters,
      @Nullable ObservationRegistry observations) {
    this.name = name;
    this.service = service;
    this.further = further;
    this.keys = keys;
    this.meters = meters;
    this.observations = observations;
    String rate = further.rateLimit();
    this.permits = rate == null || rate.isBlank() ? null : permits(name, rate, store);
    Integer most = further.maxConcurrentCalls();
    this.limit = most == null && !service.limited() ? null : limit(name, name, most);
    this.whole = target(Endpoint.INHERITED, limit, builder(Endpoint.INHERITED, limit).build());
    further
        .endpoints()
        .forEach((id, endpoint) -> {
          if (endpoint.maxConcurrentCalls() != null) {
            String section = name + ".endpoints." + id;
            ownLimits.put(id, limit(name + "." + id, section, endpoint.maxConcurrentCalls()));
          }
        });
    Map<Route, String> taken = new HashMap<>();
    new TreeMap<>(further.endpoints()).forEach((id, endpoint) -> add(id, endpoint, taken));
    routes.sort(Comparator.comparing(Routed::route, Route.MOST_SPECIFIC_FIRST));
  }

  /** An environment variable may spell the name differently in another instance. */
  private static SharedRateLimit permits(
      String name, String rate, Supplier<CoordinationStore> store) {
    String property = "synod.calls." + name + ".rate-limit";
    Rate parsed = RateProperty.parse(property, rate, RateLimitedAdmission::rate);
    return new SharedRateLimit(store.get(), "calls/" + ServiceSettings.uniform(name), parsed);
  }

  private void add(String id, Endpoint endpoint, Map<Route, String> taken) {
    Admission own = ownLimits.get(Objects.requireNonNullElse(endpoint.bulkheadOf(), id));
    if (own == null && endpoint.bulkheadOf() != null) {
      throw new StartRefusedException(
          "synod.calls.%s.endpoints.%s.bulkhead-of names %s, which has no bulkhead."
              .formatted(name, id, endpoint.bulkheadOf()),
          "Name an endpoint that sets max-concurrent-calls.",
          null);
    }
    Admission used = own == null ? limit : own;
    Target target =
        target(endpoint, used, builder(endpoint, used).shareBudgetWith(whole.calls()).build());
    endpoints.put(id, target);
    if (endpoint.route() != null) {
      String property = "synod.calls.%s.endpoints.%s.route".formatted(name, id);
      routes.add(
          new Routed(
              Route.parseDistinct(property, endpoint.route(), taken).belowAnyPath(), target));
    }
  }

  private Target target(Endpoint endpoint, @Nullable Admission used, Calls calls) {
    return new Target(
        calls,
        builder(endpoint, used)
            .shareBudgetWith(calls)
            .inOwnThreads()
            .retryOnException(TransientFailures::includeOrTimeout)
            .build(),
        endpoint.idempotent() == null ? further.idempotent() : endpoint.idempotent(),
        Objects.requireNonNullElse(endpoint.idempotencyKey(), further.idempotencyKey()));
  }

  private CallsBuilder builder(Endpoint endpoint, @Nullable Admission bulkhead) {
    Admission used = permits == null ? bulkhead : new RateLimitedAdmission(name, permits, bulkhead);
    CallsBuilder calls =
        Calls.to(name)
            .timeoutDuration(
                Objects.requireNonNullElse(endpoint.timeoutDuration(), service.timeoutDuration()))
            .maxAttempts(Objects.requireNonNullElse(endpoint.maxAttempts(), service.maxAttempts()))
            .waitDuration(
                Objects.requireNonNullElse(endpoint.waitDuration(), service.waitDuration()))
            .retryBudget(service.retryBudget())
            .retryOnException(TransientFailures::include)
            .checkResponsesWith(outcome -> TransientFailures.requireResult(name, outcome));
    if (keys != null) {
      calls.resultStatuses(keys.resultStatuses());
      Optional.ofNullable(keys.keyLifetime()).ifPresent(calls::keyLifetime);
    }
    if (further.retryOn() == RetryOn.OWN_FAILURES) {
      calls.retryOnlyIf(failure -> !TransientFailures.isTimeout(failure));
    }
    if (service.deadline() != null) {
      calls.deadline(service.deadline());
    }
    if (service.hedgeAfter() != null) {
      calls.hedgeAfter(service.hedgeAfter());
    }
    if (further.inOwnThreads()) {
      calls.inOwnThreads();
    }
    if (further.clientRetriesDisabled()) {
      calls.clientRetriesDisabled();
    }
    if (meters != null) {
      calls.onEvent(new MicrometerCalls(meters));
    }
    if (observations != null) {
      return ObservedCalls.observe(calls, name, observations, used);
    }
    return used == null ? calls : calls.admission(used);
  }

  private Admission limit(String meterName, String section, @Nullable Integer most) {
    AdaptiveLimit created =
        new AdaptiveLimit(
            most == null ? LimitOptions.DEFAULT : bulkhead(section, service.limited(), most));
    if (meters != null) {
      new LimitMetrics(meterName, created).bindTo(meters);
    }
    return created.admission(Criticality.CRITICAL);
  }

  /** A bulkhead has no queue, because a waiting call would hold the thread that it protects. */
  private static LimitOptions bulkhead(String section, boolean adaptive, int most) {
    LimitOptions usual = LimitOptions.DEFAULT;
    try {
      return adaptive
          ? new LimitOptions(
              usual.algorithm(),
              Math.min(most, usual.initial()),
              usual.least(),
              most,
              0,
              usual.overloaded(),
              usual.calm())
          : LimitOptions.fixed(most, 0);
    } catch (IllegalArgumentException invalid) {
      throw new StartRefusedException(
          "synod.calls.%s.max-concurrent-calls is %d.".formatted(section, most),
          "Set it to a number from 1 to 1,000,000.",
          invalid);
    }
  }

  Calls calls() {
    return whole.calls();
  }

  boolean addsKeys() {
    return whole.addsKey() || endpoints.values().stream().anyMatch(Target::addsKey);
  }

  Target named(String endpoint) {
    Target target = ServiceSettings.find(endpoints, endpoint);
    if (target == null) {
      throw new IllegalArgumentException(
          "No synod.calls.%s.endpoints.%s.* property is set. Configured endpoints: %s"
              .formatted(name, endpoint, String.join(", ", endpoints.keySet())));
    }
    return target;
  }

  Target matching(String method, String path) {
    for (Routed each : routes) {
      if (each.route().matches(method, path)) {
        return each.target();
      }
    }
    return whole;
  }
}
