package dev.synod.bench.services;

import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Service;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A graph of calls, as the paths from its entry points. Traces do not have the names of the
 * requirements, so a call is known by its step, and by its service or its table and kind.
 *
 * @param rates calls a second, by path
 */
record CallPaths(SortedMap<String, Double> rates) {

  private static final String THEN = " → ";

  /**
   * @param entries the names of the entry points, which their routes contain
   */
  static CallPaths of(Requirements system, Set<String> entries) {
    CallPaths paths = new CallPaths(new TreeMap<>());
    for (Service service : system.services()) {
      for (Service.Endpoint endpoint : service.endpoints()) {
        double rate = endpoint.rate().values().stream().mapToDouble(each -> each).sum();
        if (rate > 0) {
          String name =
              entries.stream().filter(endpoint.id()::contains).findFirst().orElse(endpoint.id());
          paths.add(system, service.id() + "." + name, rate, endpoint);
        }
      }
    }
    return paths;
  }

  private void add(Requirements system, String path, double rate, Service.Endpoint endpoint) {
    rates.merge(path, rate, Double::sum);
    for (int step = 0; step < endpoint.calls().size(); step++) {
      for (Service.Call call : endpoint.calls().get(step).calls()) {
        follow(system, "%s%s%s. ".formatted(path, THEN, step + 1), rate * call.times(), call.to());
      }
    }
  }

  private void follow(Requirements system, String prefix, double rate, String target) {
    for (Service service : system.services()) {
      for (Service.Endpoint endpoint : service.endpoints()) {
        if (service.nameOf(endpoint).equals(target)) {
          add(system, prefix + (service.external() ? "a provider" : service.id()), rate, endpoint);
        }
      }
    }
    for (DataClass data : system.dataClasses()) {
      for (DataClass.Operation operation : data.ops()) {
        if ((data.id() + "." + operation.id()).equals(target)) {
          String kind = operation.kind().name().toLowerCase(Locale.ROOT);
          rates.merge("%s%s (%s)".formatted(prefix, data.id(), kind), rate, Double::sum);
        }
      }
    }
  }

  /** Returns the same graph with other rates of the checkout's endpoints. */
  CallPaths scaledTo(Map<String, Double> sent) {
    SortedMap<String, Double> scaled = new TreeMap<>(rates);
    sent.forEach((id, rate) -> {
      String entry = ShopDesign.CHECKOUT + "." + id;
      double factor = rate / rates.getOrDefault(entry, rate);
      scaled.replaceAll((path, stated) -> path.startsWith(entry) ? factor * stated : stated);
    });
    return new CallPaths(scaled);
  }
}
