package dev.synod.deployment.services;

import dev.synod.deployment.services.Callees.Kind;
import dev.synod.deployment.services.Dependency.Use;
import dev.synod.deployment.template.Templates;
import dev.synod.design.architecture.ServiceDesign;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The properties with which Synod's starter applies the design of a service. */
record StarterSettings(DesignedService service) {

  /** For probes, and for rejections, which take a thread for a moment. */
  private static final int SPARE_THREADS = 10;

  String text() {
    ServiceDesign design = service.design();
    List<Map<String, String>> routed = new ArrayList<>();
    for (List<ServiceDesign.Endpoint> sharing : service.byRoute()) {
      ServiceDesign.Endpoint endpoint = sharing.getFirst();
      routed.add(
          Map.of(
              "key", Yaml.key(endpoint.id()),
              "route", Objects.requireNonNull(service.required(endpoint).route()),
              "deadline", Yaml.millis(endpoint.deadlineMs()),
              "limit", sharing.size() > 1 ? "" : Objects.toString(endpoint.limit(), "")));
    }
    List<QueueCode> run = service.queues().stream().filter(service::runs).toList();
    return Templates.of(StarterSettings.class)
        .with("serves", !service.served().isEmpty())
        .with("tomcat", (long) design.threads() + design.queue() + SPARE_THREADS)
        .with("threads", design.threads())
        .with("queue", design.queue())
        .with("deadline", Yaml.millis(service.defaultDeadlineMs()))
        .with("called", service.isCalled())
        .with("routes", !routed.isEmpty())
        .with("routed", routed)
        .with("http", service.callsOverHttp())
        .with("calls", !service.dependencies().isEmpty())
        .with("dependencies", service.dependencies().stream().map(this::values).toList())
        .with("works", !run.isEmpty())
        .with("queues", run.stream().map(QueueCode::settings).toList())
        .with("jobs", run.stream().flatMap(code -> code.schedule().stream()).toList())
        .text("starter");
  }

  /**
   * The settings of a dependency apply to calls that select no endpoint, so they must be safe for
   * each endpoint without a route.
   */
  private Map<String, Object> values(Dependency dependency) {
    List<Use> unrouted = dependency.unrouted();
    List<Use> covered = unrouted.isEmpty() ? dependency.uses() : unrouted;
    boolean http = dependency.kind() != Kind.DATA;
    Map<String, Object> values = new HashMap<>();
    values.put("key", Yaml.key(dependency.id()));
    values.put("over-http", http);
    values.put("own", dependency.kind() == Kind.SERVICE);
    values.put("bulkhead", bulkhead(dependency));
    values.put(
        "limit",
        service.limits().stream()
            .filter(each -> each.limit().to().equals(dependency.id()))
            .map(each -> Map.of("rate", each.setting(), "shared", each.shared()))
            .toList());
    values.put(
        "timeout",
        Yaml.millis(covered.stream().mapToDouble(use -> use.policy().timeoutMs()).max().orElse(0)));
    int attempts = covered.stream().mapToInt(use -> use.policy().attempts()).min().orElse(1);
    values.put("attempts", attempts);
    values.put("wait", Yaml.millis(covered.getFirst().callee().backoffMs()));
    boolean idempotent = !unrouted.isEmpty() && unrouted.stream().allMatch(Use::isIdempotent);
    values.put("idempotent", http && idempotent);
    values.put("keyed", attempts > 1 && unrouted.stream().anyMatch(Use::needsKeyHeader));
    values.put("uses", dependency.uses().stream().map(StarterSettings::endpoint).toList());
    return values;
  }

  /** A client that does not name its endpoints is still limited, by the sum of their bulkheads. */
  private static String bulkhead(Dependency dependency) {
    long sum =
        dependency.unrouted().stream()
            .mapToLong(use -> Objects.requireNonNullElse(use.bulkhead(), 0))
            .sum();
    return Objects.toString(dependency.bulkhead(), sum == 0 ? "" : Long.toString(sum));
  }

  private static Map<String, Object> endpoint(Use use) {
    boolean http = use.callee().kind() != Kind.DATA;
    boolean shares = use.bulkhead() != null && use.isVariant();
    return Map.of(
        "key",
        Yaml.key(use.name()),
        "route",
        Objects.requireNonNullElse(use.route(), ""),
        "bulkhead",
        shares ? "" : Objects.toString(use.bulkhead(), ""),
        "shared",
        shares ? use.callee().id() : "",
        "timeout",
        Yaml.millis(use.policy().timeoutMs()),
        "attempts",
        use.policy().attempts(),
        "wait",
        http ? "" : Yaml.millis(use.callee().backoffMs()),
        "idempotent",
        http && use.isIdempotent(),
        "keyed",
        use.needsKeyHeader());
  }
}
