package dev.synod.spring.request;

import dev.synod.patterns.call.HttpCalls;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.call.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Decides by its route how much time a request has, and which limit of its own applies. */
final class RequestRoutes {

  /** The library treats any longer time as this one. */
  private static final Duration NONE = Duration.ofDays(1);

  /**
   * What applies to the requests of a route.
   *
   * @param places null if it has no limit of its own
   */
  record Settings(Duration deadline, @Nullable Semaphore places) {}

  private record Routed(Route route, Settings settings) {}

  private final List<Routed> routes = new ArrayList<>();
  private final Settings others;
  private final boolean accepts;

  RequestRoutes(RequestProperties properties) {
    Duration deadline = properties.deadline();
    others =
        new Settings(deadline == null ? NONE : checked(RequestProperties.PREFIX, deadline), null);
    accepts = properties.acceptDeadline();
    Map<Route, String> taken = new HashMap<>();
    new TreeMap<>(properties.endpoints()).forEach((name, endpoint) -> add(name, endpoint, taken));
    routes.sort(
        Comparator.comparing(Routed::route, Route.MOST_SPECIFIC_FIRST)
            .thenComparing(each -> each.settings().deadline(), Comparator.reverseOrder()));
  }

  private void add(String name, RequestProperties.Endpoint endpoint, Map<Route, String> taken) {
    String section = RequestProperties.PREFIX + ".endpoints." + name;
    if (endpoint.route() == null || endpoint.deadline() == null) {
      throw new StartRefusedException(
          "%1$s needs both a route and a deadline: %1$s.route and %1$s.deadline."
              .formatted(section),
          "Add the missing property.",
          null);
    }
    routes.add(
        new Routed(
            Route.parseDistinct(section + ".route", endpoint.route(), taken),
            new Settings(
                checked(section, endpoint.deadline()), places(section, endpoint.limit()))));
  }

  private static @Nullable Semaphore places(String section, @Nullable Integer limit) {
    if (limit != null && limit < 1) {
      throw new StartRefusedException(
          "%s.limit is %s.".formatted(section, limit), "Set it to 1 or more, or remove it.", null);
    }
    return limit == null ? null : new Semaphore(limit);
  }

  private static Duration checked(String section, Duration deadline) {
    if (!deadline.isPositive() || deadline.compareTo(NONE) > 0) {
      throw new StartRefusedException(
          "%s.deadline is %s.".formatted(section, deadline),
          "Set it to a positive duration of at most one day, such as 2s.",
          null);
    }
    return deadline;
  }

  /** Returns the settings of the most specific route. A tie goes to the longest deadline. */
  Settings of(String method, String path) {
    for (Routed each : routes) {
      if (each.route().matches(method, path)) {
        return each.settings();
      }
    }
    return others;
  }

  /**
   * Returns the time that a trusted caller waits, or null. A malformed header is ignored, since a
   * proxy may have written it and the request itself is valid.
   */
  @Nullable Duration ofCaller(@Nullable String header) {
    try {
      return accepts && header != null ? HttpCalls.readTimeout(header.strip()) : null;
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }
}
