package dev.synod.spring.call;

import dev.synod.patterns.call.Calls;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnitOfWork;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * Provides a {@link Calls} instance for each service configured under {@code synod.calls}, as in
 * {@code policies.to("stock")}. All calls to a service share one instance, and therefore one retry
 * budget.
 */
public final class CallPolicies {

  private final Map<String, Calls> services;
  private final Map<String, Dependency> configured;
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  /** Creates policies from a map of service names to their {@link Calls} instances. */
  public CallPolicies(Map<String, Calls> services) {
    this(services, Map.of());
  }

  private CallPolicies(Map<String, Calls> services, Map<String, Dependency> configured) {
    this.services = Collections.unmodifiableMap(new TreeMap<>(services));
    this.configured = configured;
  }

  static CallPolicies of(Map<String, Dependency> configured) {
    if (!configured.isEmpty()) {
      UnitOfWork.expectDerivedKeys();
    }
    Map<String, Calls> services = new TreeMap<>();
    configured.forEach((name, dependency) -> services.put(name, dependency.calls()));
    return new CallPolicies(services, configured);
  }

  /**
   * Returns the {@link Calls} instance for the given service.
   *
   * @throws IllegalArgumentException if no {@code synod.calls} property is set for the service
   */
  public Calls to(String service) {
    return require(services, service);
  }

  /**
   * Returns the {@link Calls} instance with the settings under {@code
   * synod.calls.SERVICE.endpoints.ENDPOINT}. It shares the retry budget and the circuit breaker of
   * the service, and also its bulkhead unless it has one of its own.
   *
   * @throws IllegalArgumentException if no property is set for the endpoint
   */
  public Calls to(String service, String endpoint) {
    return dependency(service).named(endpoint).calls();
  }

  Dependency dependency(String service) {
    if (configured.isEmpty() && !services.isEmpty()) {
      throw new IllegalArgumentException(
          "Endpoints and interceptors need the synod.calls properties, but the application defines"
              + " its own CallPolicies bean");
    }
    return require(configured, service);
  }

  private <T> T require(Map<String, T> all, String service) {
    T found = ServiceSettings.find(all, service);
    if (found == null) {
      throw new IllegalArgumentException(
          "No synod.calls.%s.* property is set. Configured services: %s"
              .formatted(service, String.join(", ", all.keySet())));
    }
    used.add(all.containsKey(service) ? service : ServiceSettings.uniform(service));
    return found;
  }

  void reportAtStartup() {
    reportUnusedNames();
    List<String> keyed =
        configured.entrySet().stream()
            .filter(each -> each.getValue().addsKeys())
            .map(Map.Entry::getKey)
            .toList();
    if (!keyed.isEmpty() && !StrictMode.isEnabled()) {
      LoggerFactory.getLogger(CallPolicies.class)
          .warn(
              "The idempotency keys for {} derive from the body of each request. These keys are"
                  + " deprecated: a retry with a generated ID or a timestamp takes effect twice,"
                  + " and an equal request of another tenant is dropped. Set synod.strict=true."
                  + " Before you do, give a {} header to each request that a task, saga step or"
                  + " @Idempotent method sends to the same path as another one.",
              String.join(", ", keyed),
              CallInterceptors.REQUEST_NAME);
    }
  }

  /**
   * Reports the services that no bean has looked up. That is no error, since one may do so later.
   */
  private void reportUnusedNames() {
    Set<String> unused = new TreeSet<>(configured.keySet());
    unused.removeAll(used);
    if (!unused.isEmpty()) {
      LoggerFactory.getLogger(CallPolicies.class)
          .warn(
              "No bean has looked up synod.calls.{} at startup. If a name is misspelled, its"
                  + " settings have no effect.",
              String.join(" or synod.calls.", unused));
    }
  }
}
