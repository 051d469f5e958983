package dev.synod.deployment.services;

import dev.synod.deployment.services.Callees.Kind;
import dev.synod.deployment.services.Dependency.Use;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.ServiceDesign.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The README of a service, which lists what its settings cannot do without code. */
record ServicePage(DesignedService service) {

  String text() {
    List<Use> uses = service.dependencies().stream().flatMap(each -> each.uses().stream()).toList();
    return Templates.of(ServicePage.class)
        .with("id", Escape.code(service.design().id()))
        .with("instances", service.design().instances())
        .with("vcpus", service.design().vcpus())
        .with("calls", !uses.isEmpty())
        .with("rows", uses.stream().map(ServicePage::row).toList())
        .with("http", service.callsOverHttp())
        .with("data", uses.stream().anyMatch(use -> use.callee().kind() == Kind.DATA))
        .with("fallbacks", uses.stream().anyMatch(use -> use.policy().fallback()))
        .with("keys", needingKeys(uses))
        .with("keyed", names(keyed().filter(each -> !callsOthers(each))))
        .with("keyed-callers", names(keyed().filter(this::callsOthers)))
        .with("unrouted", names(service.unrouted().stream()))
        .with("limited", names(service.served().stream().filter(each -> each.limit() != null)))
        .with("sharing", sharing())
        .with("named", named())
        .with("serves", !service.served().isEmpty())
        .with("deadline", Yaml.millis(service.defaultDeadlineMs()))
        .with("called", service.isCalled())
        .with("limits", service.limits().stream().map(ProviderLimit::description).toList())
        .with("works", !service.queues().isEmpty())
        .with("queues", service.queues().stream().map(this::queue).toList())
        .with(
            "consumers",
            service.consumers().stream()
                .map(each ->
                    Map.of("name", Escape.code(each.id()), "millis", (long) each.deadlineMs()))
                .toList())
        .text("README.md");
  }

  private Map<String, Object> queue(QueueCode code) {
    return Map.of(
        "queue",
        code.values(),
        "runs",
        service.runs(code),
        "elsewhere",
        service.connections().reaches(code.queue()) ? "" : code.elsewhere());
  }

  private List<Map<String, String>> sharing() {
    return service.byRoute().stream()
        .filter(same -> same.size() > 1)
        .map(same ->
            Map.of(
                "names",
                names(same.stream()),
                "longest",
                Yaml.millis(same.getFirst().deadlineMs())))
        .toList();
  }

  private String named() {
    return service.dependencies().stream()
        .filter(Dependency::omitsRoutes)
        .map(each -> Escape.code(each.id()))
        .collect(Collectors.joining(", "));
  }

  private Stream<Endpoint> keyed() {
    return service.served().stream().filter(Endpoint::idempotencyKey);
  }

  private boolean callsOthers(Endpoint endpoint) {
    return service.dependencies().stream()
        .filter(each -> each.kind() != Kind.DATA)
        .flatMap(each -> each.uses().stream())
        .anyMatch(use -> use.callers().contains(endpoint.id()));
  }

  private static String needingKeys(List<Use> uses) {
    return uses.stream()
        .filter(Use::needsKeyHeader)
        .map(use -> Escape.code(use.callee().name()))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String names(Stream<Endpoint> endpoints) {
    return endpoints.map(each -> Escape.code(each.id())).collect(Collectors.joining(", "));
  }

  private static Map<String, Object> row(Use use) {
    return Map.of(
        "to", Escape.code(use.callee().name()),
        "from", use.callers().stream().map(Escape::code).collect(Collectors.joining(", ")),
        "code", Escape.code(code(use)),
        "name", Escape.code(use.callee().dependency() + "." + use.name()),
        "fallback", use.policy().fallback());
  }

  private static String code(Use use) {
    String dependency = Escape.quoted(use.callee().dependency());
    String both = dependency + ", " + Escape.quoted(use.name());
    if (use.callee().kind() != Kind.DATA) {
      return "interceptors.to(%s)".formatted(use.route() == null ? both : dependency);
    }
    String method = use.isIdempotent() ? "idempotent(...)" : "once(...)";
    return "policies.to(%s).%s"
        .formatted(both, use.policy().idempotencyKey() ? "keyed(key, ...)" : method);
  }
}
