package dev.synod.deployment.services;

import dev.synod.deployment.services.Callees.Callee;
import dev.synod.deployment.services.Callees.Kind;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.ServiceDesign;
import dev.synod.design.architecture.ServiceDesign.Call;
import dev.synod.design.architecture.ServiceDesign.Limit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A service, a provider or a data class, as one service calls it.
 *
 * @param bulkhead for the calls whose endpoint has none of its own; null if they are not limited
 */
record Dependency(String id, Kind kind, @Nullable Integer bulkhead, List<Use> uses) {

  /**
   * The calls to one endpoint that have one policy.
   *
   * @param name the id of the endpoint. If its callers have different policies, the others add the
   *     id of their first caller.
   * @param callers the endpoints that make these calls
   * @param bulkhead that of the endpoint; null if it has none of its own
   * @param route null if only its name selects it
   */
  record Use(
      String name,
      Callee callee,
      Call policy,
      List<String> callers,
      @Nullable Integer bulkhead,
      @Nullable String route) {

    /** Whether the endpoint has another policy, which owns its name, route and bulkhead. */
    boolean isVariant() {
      return !name.equals(callee.id());
    }

    /** The design repeats a call without a key only if it is idempotent. */
    boolean isIdempotent() {
      return policy.attempts() > 1 && !policy.idempotencyKey();
    }

    /** Whether the application must send an idempotency key in an HTTP header. */
    boolean needsKeyHeader() {
      return callee.kind() != Kind.DATA && policy.idempotencyKey();
    }
  }

  /** Returns the dependencies of a service, in the order of their first calls. */
  static List<Dependency> of(ServiceDesign service, Callees callees) {
    Map<String, Map<Call, List<String>>> calls = new LinkedHashMap<>();
    for (ServiceDesign.Endpoint caller : service.endpoints()) {
      for (Call call : caller.calls().stream().distinct().toList()) {
        calls
            .computeIfAbsent(callees.named(call.to()).dependency(), any -> new LinkedHashMap<>())
            .computeIfAbsent(call, any -> new ArrayList<>())
            .add(caller.id());
      }
    }
    List<Dependency> dependencies = new ArrayList<>();
    calls.forEach((id, policies) -> {
      List<Use> uses = uses(service, callees, policies);
      dependencies.add(
          new Dependency(id, uses.getFirst().callee().kind(), bulkhead(service, id), uses));
    });
    return dependencies;
  }

  /** The policy with the longest timeout gets the name, so that a route cuts no call short. */
  private static List<Use> uses(
      ServiceDesign service, Callees callees, Map<Call, List<String>> policies) {
    Set<String> taken = new HashSet<>();
    policies.keySet().forEach(call -> taken.add(callees.named(call.to()).id()));
    Set<String> named = new HashSet<>();
    List<Use> uses = new ArrayList<>();
    boolean routed =
        areToldApart(
            policies.keySet().stream().map(call -> callees.named(call.to())).distinct().toList());
    Comparator<Call> order =
        Comparator.comparing(Call::to)
            .thenComparing(Call::fallback)
            .thenComparing(Call::timeoutMs, Comparator.reverseOrder());
    for (Map.Entry<Call, List<String>> each :
        policies.entrySet().stream().sorted(Map.Entry.comparingByKey(order)).toList()) {
      Callee callee = callees.named(each.getKey().to());
      String name =
          named.add(callee.id())
              ? callee.id()
              : Escape.unique(taken, callee.id() + "-from-" + each.getValue().getFirst());
      String route = routed && name.equals(callee.id()) ? callee.route() : null;
      uses.add(
          new Use(
              name,
              callee,
              each.getKey(),
              each.getValue(),
              bulkhead(service, callee.name()),
              route));
    }
    return uses;
  }

  /**
   * Returns whether routes select the right endpoint for every request. If not, none is used, since
   * any route could give its timeout and its retries to a request of an endpoint without one.
   */
  private static boolean areToldApart(List<Callee> called) {
    List<Route> routes = new ArrayList<>();
    for (Callee callee : called) {
      String text = callee.route();
      if (text == null) {
        return false;
      }
      Route route = Route.of(text);
      if (routes.stream().anyMatch(route::isConfusableWith)) {
        return false;
      }
      routes.add(route);
    }
    return true;
  }

  /** Returns whether the requirements have routes for it that the settings leave out. */
  boolean omitsRoutes() {
    return unrouted().stream().anyMatch(use -> use.callee().route() != null);
  }

  private static @Nullable Integer bulkhead(ServiceDesign service, String name) {
    return service.bulkheads().stream()
        .filter(limit -> limit.to().equals(name))
        .map(Limit::size)
        .findFirst()
        .orElse(null);
  }

  /** Returns the uses that a client cannot tell apart unless it names them. */
  List<Use> unrouted() {
    return uses.stream().filter(use -> !use.isVariant() && use.route() == null).toList();
  }

  double longestTimeoutMs() {
    return uses.stream().mapToDouble(use -> use.policy().timeoutMs()).max().orElseThrow();
  }
}
