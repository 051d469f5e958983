package dev.synod.review.application.rules;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.core.fault.Advice;
import dev.synod.core.fault.Fact;
import dev.synod.core.fault.FaultKind;
import dev.synod.engines.store.Location;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Scope;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.project.Service;
import dev.synod.review.application.trace.TracedService;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults in the use of an HTTP client. */
record ClientRules(TracedService service) {

  /** Spring Boot 3.4 is the first with Spring Framework 6.2, and with properties for timeouts. */
  private boolean isBeforeBoot34() {
    return service.service().bootVersion().matches("([12]|3\\.[0-3])\\..*");
  }

  Stream<Match> requestNeverSent(Operation operation) {
    return operation
        .all(each -> each.has(Trait.UNSENT) && !isBeforeBoot34())
        .map(call ->
            new Match(
                FaultKind.REQUEST_NEVER_SENT,
                call.scope().name(),
                call.location(),
                operation,
                List.of(call),
                "The RestClient chain has no terminal operation after retrieve(), so no request is"
                    + " sent."));
  }

  Stream<Match> unsafeRetry(Operation operation) {
    String problem = ", which is not idempotent and has no idempotency key.";
    return operation
        .all(each -> each.is(Action.CALL) && each.isOutbound() && !each.has(Trait.REPEATABLE))
        .flatMap(call ->
            retryOf(operation, call)
                .map(retry ->
                    new Match(
                            FaultKind.UNSAFE_RETRY,
                            call.client(),
                            operation,
                            call,
                            retry.name() + " retries " + call.name() + problem)
                        .decidedIn(retry))
                .stream());
  }

  /** Returns the retry around a call, or the handler that makes the call of its try block again. */
  private static Optional<Scope> retryOf(Operation operation, Effect call) {
    if (call.has(Trait.RETRIED)) {
      return Optional.of(call.scope());
    }
    List<Location> attempts =
        operation
            .before(call)
            .filter(
                first -> first.target().equals(call.target()) && first.name().equals(call.name()))
            .flatMap(first -> first.scope().nearest(Scope.Kind.TRY).stream())
            .map(Scope::location)
            .toList();
    return call.scope()
        .nearest(Scope.Kind.RETRY)
        .or(() ->
            call.scope()
                .nearest(Scope.Kind.CATCH)
                .filter(each -> attempts.contains(each.location())));
  }

  Stream<Match> noReadTimeout(Operation operation) {
    return operation
        .all(each -> each.is(Action.CALL) && !each.has(Trait.TIMED))
        .flatMap(call -> {
          Target.Creation client =
              call.target() instanceof Target.Remote remote ? remote.creation() : null;
          if (client == null || mayGetTimeoutElsewhere(client)) {
            return Stream.empty();
          }
          String problem =
              "This %s sets no read timeout, so %s can block for minutes or indefinitely."
                  .formatted(client.type(), call.name());
          return Stream.of(
              new Match(
                      FaultKind.NO_READ_TIMEOUT,
                      client.type(),
                      client.location(),
                      operation,
                      List.of(call),
                      problem)
                  .about(client.type())
                  .advising(Advice.of(FaultKind.NO_READ_TIMEOUT, factOf(client))));
        });
  }

  Stream<Match> noMailTimeout(Operation operation) {
    String key = "spring.mail.properties.mail.smtp.timeout";
    Service.Properties properties = service.service().properties();
    return operation
        .all(each ->
            each.has(Trait.SMTP)
                && !each.has(Trait.TIMED)
                && properties.first("spring.mail.host").isPresent()
                && properties.first(key, key.replace("smtp", "smtps")).isEmpty())
        .map(mail ->
            new Match(
                    FaultKind.NO_READ_TIMEOUT,
                    "JavaMailSender",
                    operation,
                    mail,
                    mail.name() + " has no read timeout by default.")
                .advising(Advice.of(FaultKind.NO_READ_TIMEOUT, Fact.MAIL_CLIENT)));
  }

  private boolean mayGetTimeoutElsewhere(Target.Creation client) {
    // RestClient selects Reactor Netty or Jetty if it can, and then has a timeout of 10 seconds.
    if (!client.injectedBuilder()) {
      return client.type().equals("RestClient")
          && service.service().dependencies().stream()
              .anyMatch(each -> each.matches(".*(webflux|reactor-netty|jetty-client).*"));
    }
    return service
            .service()
            .properties()
            .first(
                timeoutProperty(),
                "spring.http.reactiveclient.read-timeout",
                service.service().bootVersion().isEmpty()
                    ? "spring.http.clients.read-timeout"
                    : timeoutProperty())
            .isPresent()
        || service
            .program()
            .types()
            .anyMatch(type -> type.resolve(client.type() + "Customizer").name().contains("."));
  }

  private String timeoutProperty() {
    return service.service().bootVersion().matches("|[123]\\..*")
        ? "spring.http.client.read-timeout"
        : "spring.http.clients.read-timeout";
  }

  private Fact factOf(Target.Creation client) {
    return switch (client.type()) {
      case "WebClient" -> Fact.WEB_CLIENT;
      case "URLConnection", "HttpClient" -> Fact.JDK_CLIENT;
      default -> isBeforeBoot34() ? Fact.SPRING_CLIENT : Fact.BOOT_CLIENT;
    };
  }
}
