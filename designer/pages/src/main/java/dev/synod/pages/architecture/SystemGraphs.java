package dev.synod.pages.architecture;

import dev.synod.design.architecture.Component;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.ReadCache;
import dev.synod.design.architecture.ServiceDesign;
import dev.synod.design.architecture.Topic;
import dev.synod.design.architecture.WorkQueue;
import dev.synod.design.requirements.Derivation;
import dev.synod.pages.architecture.SystemGraph.Arrow;
import dev.synod.pages.architecture.SystemGraph.Kind;
import dev.synod.pages.architecture.SystemGraph.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the graph of a system from its design. */
final class SystemGraphs {

  private record Ends(Part from, Part to, boolean isEvent) {}

  private final Design design;
  private final Set<Part> parts = new LinkedHashSet<>();
  private final Map<Ends, Set<String>> labels = new LinkedHashMap<>();

  /** The services by the full names of their endpoints. */
  private final Map<String, Part> endpoints = new HashMap<>();

  /** Where each data class is read and written. */
  private final Map<String, Part> homes = new LinkedHashMap<>();

  private SystemGraphs(Design design) {
    this.design = design;
  }

  static SystemGraph of(Design design) {
    SystemGraphs graph = new SystemGraphs(design);
    graph.findHomes();
    graph.addClients(graph.addServices());
    design.topics().forEach(graph::addEvents);
    design.components().forEach(graph::addComponent);
    design.services().forEach(graph::addConsumers);
    List<Part> parts = graph.parts.stream().sorted(Comparator.comparing(Part::kind)).toList();
    List<Arrow> arrows = new ArrayList<>();
    graph.labels.forEach((ends, names) ->
        arrows.add(
            new Arrow(
                parts.indexOf(ends.from),
                parts.indexOf(ends.to),
                ends.isEvent,
                String.join(", ", names))));
    return new SystemGraph(parts, arrows);
  }

  private void findHomes() {
    for (Deployment each : design.deployments()) {
      each.classes().stream()
          .filter(id -> !ReadCache.isEntries(design, id))
          .forEach(id -> homes.put(id, store(each)));
    }
    design.topics().stream()
        .filter(each -> each.source() == Topic.Source.PRODUCERS)
        .forEach(each -> homes.put(each.dataClass(), topic(each)));
    design.components().stream()
        .filter(Component::replacesDatabase)
        .forEach(each -> homes.put(each.id(), component(each)));
  }

  private static Part component(Component part) {
    return new Part(
        part.kind() == Component.Kind.QUEUE
            ? Kind.TOPIC
            : part.kind() == Component.Kind.FEED ? Kind.SERVICE : Kind.STORE,
        part.id(),
        part.product(),
        List.of(part.id()));
  }

  /** Adds the arrows that fill a part with its own service. The others are within a database. */
  private void addComponent(Component part) {
    Part source = homes.get(part.dataClass());
    if (source == null || part.hosting() == null || part.kind() == Component.Kind.OBJECT_STORE) {
      return;
    }
    if (part.kind() != Component.Kind.FEED) {
      add(source, component(part), true, "changes");
      return;
    }
    add(eventsOf(part.dataClass()).orElse(source), component(part), true, "");
    feeds()
        .filter(each ->
            each.owner().equals(part.dataClass()) && part.reads().getFirst().equals(each.member()))
        .flatMap(each -> Stream.ofNullable(homes.get(each.dataClass())))
        .forEach(store -> add(component(part), store, false, "entries"));
  }

  private Stream<Derivation> feeds() {
    return design.derivations().stream().filter(each -> each.kind() == Derivation.Kind.FEED);
  }

  private Optional<Part> eventsOf(String dataClass) {
    return Stream.concat(
            design.topics().stream()
                .filter(each -> each.dataClass().equals(dataClass))
                .map(SystemGraphs::topic),
            design.componentsOf(dataClass).stream()
                .filter(each -> each.kind() == Component.Kind.QUEUE)
                .map(SystemGraphs::component))
        .findFirst();
  }

  private Part store(Deployment deployment) {
    String classes = Clusters.names(ReadCache.servedBy(design, deployment));
    long regions =
        deployment.machines().stream().map(Deployment.Machines::region).distinct().count();
    int nodes = deployment.machines().stream().mapToInt(Deployment.Machines::count).sum();
    boolean isServerless =
        deployment.service() != null && deployment.machines().getFirst().type() == null;
    return new Part(
        Kind.STORE,
        deployment.id(),
        deployment.engine(),
        List.of(
            ReadCache.isCache(design, deployment) ? "cache for " + classes : classes,
            "%s%s in %s"
                .formatted(
                    deployment.copies() > 1 ? deployment.copies() + " shards of " : "",
                    isServerless ? "serverless" : Formatting.count(nodes, "node"),
                    regions == 1
                        ? deployment.machines().getFirst().region()
                        : regions + " regions")));
  }

  private static Part topic(Topic topic) {
    String partitions = Formatting.count(topic.settings().partitions(), "partition");
    return new Part(Kind.TOPIC, topic.name(), topic.name(), List.of("Kafka topic", partitions));
  }

  /** Returns the data classes that the services call. */
  private Set<String> addServices() {
    for (ServiceDesign service : design.services()) {
      parts.add(service(service));
      service
          .endpoints()
          .forEach(each -> endpoints.put(service.id() + "." + each.id(), service(service)));
    }
    Set<String> called = new HashSet<>();
    for (ServiceDesign service : design.services()) {
      service.endpoints().stream()
          .flatMap(each -> each.calls().stream())
          .forEach(call -> addCall(service, call.to()).ifPresent(called::add));
    }
    return called;
  }

  private static Part service(ServiceDesign service) {
    double perSecond =
        service.endpoints().stream().mapToDouble(ServiceDesign.Endpoint::perSecond).sum();
    return new Part(
        Kind.SERVICE,
        service.id(),
        service.id(),
        List.of(
            Formatting.count(service.instances(), "instance"),
            Formatting.number(Math.ceil(perSecond)) + " requests/s"));
  }

  /** Adds the arrow of a call, and returns the data class that it goes to, if any. */
  private Optional<String> addCall(ServiceDesign service, String to) {
    Part caller = service(service);
    Part callee = endpoints.get(to);
    if (callee != null) {
      add(caller, callee, false, to.substring(callee.id().length() + 1));
      return Optional.empty();
    }
    Optional<String> dataClass = owner(homes.keySet().stream(), to);
    if (dataClass.isPresent()) {
      addAccess(caller, dataClass.get(), to.substring(dataClass.get().length() + 1));
      return dataClass;
    }
    Optional<String> undesigned = owner(undesigned(), to);
    // A design names a provider only in its bulkhead.
    String id =
        undesigned
            .or(() -> owner(service.bulkheads().stream().map(ServiceDesign.Limit::to), to))
            .orElse(to.substring(0, to.lastIndexOf('.')));
    Part other =
        undesigned.isPresent()
            ? new Part(Kind.STORE, id, id, List.of("not designed"))
            : new Part(Kind.PROVIDER, id, id, List.of("external provider"));
    add(caller, other, false, to.substring(id.length() + 1));
    return Optional.empty();
  }

  /** Names may contain dots, so the longest one that fits is meant. */
  private static Optional<String> owner(Stream<String> ids, String operation) {
    return ids.filter(id -> operation.startsWith(id + "."))
        .max(Comparator.comparingInt(String::length));
  }

  /** A log on a broker that Synod does not design is open under the key of its events. */
  private Stream<String> undesigned() {
    return Stream.concat(
        design.conflicts().stream()
            .filter(each -> each.subject() == Design.Subject.DATA_CLASS)
            .map(Design.Conflict::id),
        design.undecided().stream()
            .filter(each ->
                each.subject() == Design.Subject.DATA_CLASS || each.id().endsWith(".events"))
            .map(each -> each.id().replaceFirst("\\.events$", "")));
  }

  /** Adds the arrows of an operation, which is empty if it stands for all that are not cached. */
  private void addAccess(Part caller, String dataClass, String operation) {
    Part home = Objects.requireNonNull(homes.get(dataClass));
    design.componentsOf(dataClass).stream()
        .filter(each ->
            each.kind() == Component.Kind.OBJECT_STORE
                || each.kind() == Component.Kind.SEARCH_INDEX)
        .filter(each -> operation.isEmpty() || each.slowest(operation, any -> true).isPresent())
        .forEach(each -> add(caller, component(each), false, dataClass));
    Optional<ReadCache> cache =
        ReadCache.of(design, dataClass).filter(each -> each.operations().contains(operation));
    if (cache.isEmpty()) {
      add(caller, home, home.kind() == Kind.TOPIC, dataClass);
      return;
    }
    for (Part each : caches(cache.get())) {
      add(caller, each, false, dataClass);
      add(each, home, false, "misses");
    }
  }

  private List<Part> caches(ReadCache cache) {
    if (cache.inProcess() != null) {
      List<String> facts = List.of("cache for " + cache.dataClass(), "in each instance");
      return List.of(new Part(Kind.STORE, cache.dataClass() + " cache", "Caffeine", facts));
    }
    return design.deployments().stream()
        .filter(each ->
            cache.sites().stream().anyMatch(site -> each.classes().contains(site.entries())))
        .map(this::store)
        .toList();
  }

  /** The load of a data class that no service calls must come from somewhere else. */
  private void addClients(Set<String> called) {
    Part clients =
        design.services().isEmpty()
            ? new Part(Kind.SERVICE, "", "Application", List.of())
            : new Part(Kind.OTHERS, "", "Other clients", List.of());
    for (String dataClass : homes.keySet()) {
      if (!called.contains(dataClass)) {
        addAccess(clients, dataClass, "");
        ReadCache.of(design, dataClass)
            .ifPresent(
                cache -> cache.operations().forEach(each -> addAccess(clients, dataClass, each)));
      }
    }
  }

  private void addEvents(Topic topic) {
    Part home = homes.get(topic.dataClass());
    if (home != null) {
      add(
          home,
          topic(topic),
          true,
          topic.source() == Topic.Source.CHANGE_STREAM ? "changes" : "outbox");
    }
    long others =
        topic.consumerGroups().stream()
                .filter(group ->
                    design.services().stream()
                        .flatMap(each -> each.consumers().stream())
                        .noneMatch(each -> each.group().equals(group)))
                .count()
            - feeds().filter(each -> each.owner().equals(topic.dataClass())).count()
            - design.queues().stream()
                .filter(each -> topic.dataClass().equals(each.source()))
                .count();
    if (others > 0) {
      String groups = Formatting.count(others, "consumer group");
      add(topic(topic), new Part(Kind.OTHERS, topic.name(), groups, List.of()), true, "");
    }
  }

  private void addConsumers(ServiceDesign service) {
    for (ServiceDesign.Endpoint endpoint : service.endpoints()) {
      WorkQueue queue = endpoint.queue();
      if (queue != null && queue.carrier() != WorkQueue.Carrier.KAFKA) {
        addQueue(service(service), endpoint.id(), queue);
      }
      ServiceDesign.Consumer consumer = endpoint.consumer();
      if (consumer != null) {
        String name = consumer.topic();
        Part topic =
            design.topics().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .map(SystemGraphs::topic)
                .orElse(
                    new Part(Kind.TOPIC, name, name, List.of("Kafka topic", "of someone else")));
        add(topic, service(service), true, endpoint.id());
      }
    }
  }

  private void addQueue(Part worker, String endpoint, WorkQueue queue) {
    Optional<Part> events = Optional.ofNullable(queue.source()).flatMap(this::eventsOf);
    if (events.isPresent()) {
      add(events.get(), worker, true, endpoint);
      return;
    }
    Double every = queue.everySeconds();
    Part part =
        new Part(
            Kind.TOPIC,
            "queue " + queue.name(),
            queue.name(),
            queue.broker() != null
                ? List.of(queue.broker())
                : List.of(
                    every == null ? "task queue" : "job, every " + Formatting.duration(every),
                    "stored with " + queue.dataClass()));
    queue.producers().stream()
        .map(endpoints::get)
        .filter(Objects::nonNull)
        .forEach(producer -> add(producer, part, true, ""));
    add(part, worker, true, endpoint);
  }

  /** What stays within a part has no arrow. */
  private void add(Part from, Part to, boolean isEvent, String label) {
    parts.add(from);
    parts.add(to);
    if (!from.equals(to)) {
      labels.computeIfAbsent(new Ends(from, to, isEvent), key -> new LinkedHashSet<>()).add(label);
    }
  }
}
