package dev.synod.pages.architecture;

import dev.synod.core.topology.Topology;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.ReplicaRole;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Connections;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.ReadCache;
import dev.synod.design.architecture.Recovery;
import dev.synod.engines.catalog.EngineCatalogue;
import dev.synod.pages.architecture.Cluster.Kind;
import dev.synod.pages.architecture.Cluster.Node;
import dev.synod.report.html.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Derives the clusters of a diagram from the deployments of a design. */
final class Clusters {

  private Clusters() {}

  static List<Cluster> of(Design design) {
    Topology topology = design.environment().topology();
    return design.deployments().stream().map(each -> of(design, topology, each)).toList();
  }

  private static Cluster of(Design design, Topology topology, Deployment deployment) {
    List<ClassDesign> classes =
        design.classes().stream().filter(each -> deployment.classes().contains(each.id())).toList();
    List<Node> nodes = nodes(deployment, classes);
    List<ReadCache> cached =
        design.readCaches().stream()
            .filter(cache ->
                cache.sites().stream()
                    .anyMatch(site -> deployment.classes().contains(site.entries())))
            .toList();
    return new Cluster(
        Formatting.release(deployment.engine(), deployment.version()),
        cached.isEmpty()
            ? names(deployment.classes())
            : "cache for " + names(cached.stream().map(ReadCache::dataClass).toList()),
        facts(deployment, cached),
        nodes,
        new ReplicationLinks(nodes, classes).of(deployment.recovery()),
        new ClientRoutes(topology, nodes).of(classes));
  }

  static String names(List<String> classes) {
    return String.join(", ", classes);
  }

  private static List<String> facts(Deployment deployment, List<ReadCache> cached) {
    List<String> facts = new ArrayList<>();
    int count = deployment.machines().stream().mapToInt(Machines::count).sum();
    if (deployment.copies() > 1) {
      facts.add("one of " + Formatting.count(deployment.copies(), "shard"));
    }
    facts.add(deployment.service() == null ? Formatting.count(count, "node") : "managed service");
    deployment.machines().stream()
        .filter(each -> each.role().keepsData())
        .map(Machines::type)
        .filter(Objects::nonNull)
        .distinct()
        .map(Formatting::instanceType)
        .forEach(facts::add);
    List<String> colocated = Companions.of(deployment).stream().map(Node::role).distinct().toList();
    if (!colocated.isEmpty() && deployment.service() == null) {
      facts.add("colocated " + Formatting.list(colocated));
    }
    Connections connections = deployment.connections();
    if (connections != null && connections.pooler() != null) {
      facts.add("behind " + connections.pooler().kind().label());
    }
    if (cached.size() == 1) {
      facts.add("TTL " + Formatting.span(cached.getFirst().freshness().ttlMs() / 1e3));
    }
    Recovery recovery = deployment.recovery();
    if (recovery != null) {
      // A remote replica can be a member of a quorum that is usually reached without it.
      facts.add(
          "%s RPO %s"
              .formatted(Words.of(recovery.survives()), Formatting.span(recovery.rpoSeconds())));
    }
    Quantity cost = deployment.costPerMonth();
    if (cost != null) {
      facts.add(
          Formatting.perMonth(Formatting.rounded(cost.value(), 0))
              + (deployment.copies() > 1 ? " for all" : ""));
    }
    return facts;
  }

  private static List<Node> nodes(Deployment deployment, List<ClassDesign> classes) {
    if (deployment.service() != null && deployment.machines().getFirst().type() == null) {
      return new ServerlessRegions(deployment, classes).nodes();
    }
    Map<Node, Integer> counts = new LinkedHashMap<>();
    deployment
        .machines()
        .forEach(each -> counts.merge(one(each, deployment, classes), each.count(), Integer::sum));
    for (Node each : Companions.of(deployment)) {
      counts.merge(
          new Node(each.region(), each.zone(), each.kind(), each.role(), 1),
          each.count(),
          Integer::sum);
    }
    Recovery recovery = deployment.recovery();
    if (recovery != null && recovery.needsRestore()) {
      counts.put(new Node(recovery.region(), recovery.zone(), Kind.BACKUP, "backups", 1), 1);
    }
    List<Node> nodes = new ArrayList<>();
    counts.forEach((one, count) ->
        nodes.add(new Node(one.region(), one.zone(), one.kind(), one.role(), count)));
    return nodes;
  }

  private static Node one(Machines machines, Deployment deployment, List<ClassDesign> classes) {
    if (leadsShards(machines, deployment, classes)) {
      return new Node(machines.region(), machines.zone(), Kind.PRIMARY, "shard leader", 1);
    }
    if (isForRecovery(machines, classes) || isPromotedByHand(machines, deployment)) {
      String role = machines.role() == Deployment.Role.READER ? "read replica" : "DR replica";
      return new Node(machines.region(), machines.zone(), Kind.FOLLOWER, role, 1);
    }
    Kind kind =
        switch (machines.role()) {
          case PRIMARY -> Kind.PRIMARY;
          case VOTER -> Kind.REPLICA;
          case STANDBY, READER -> Kind.FOLLOWER;
          case COORDINATOR -> Kind.COORDINATOR;
        };
    return new Node(
        machines.region(), machines.zone(), kind, role(machines, deployment, classes), 1);
  }

  /** Whether it is the first asynchronous replica in the region to which an operator fails over. */
  private static boolean isPromotedByHand(Machines machines, Deployment deployment) {
    Recovery recovery = deployment.recovery();
    return recovery != null
        && !recovery.needsRestore()
        && recovery.isByHand()
        && (machines.role() == Deployment.Role.STANDBY || machines.role() == Deployment.Role.READER)
        && deployment.machines().stream()
            .filter(each -> each.region().equals(recovery.region()))
            .limit(1)
            .anyMatch(machines::equals);
  }

  private static boolean hasLeadersInOneZone(Deployment deployment) {
    return EngineCatalogue.find(deployment)
        .filter(each -> each.outline().leadersInOneZone())
        .isPresent();
  }

  private static boolean leadsShards(
      Machines machines, Deployment deployment, List<ClassDesign> classes) {
    return hasLeadersInOneZone(deployment)
        && machines.role() == Deployment.Role.VOTER
        && classes.stream()
            .flatMap(each -> each.replication().leading().stream())
            .anyMatch(leader -> leader.place().equals(machines.place()));
  }

  /** Writes do not wait for such a node, even if it votes, because the majority is nearer. */
  private static boolean isForRecovery(Machines machines, List<ClassDesign> classes) {
    return classes.stream()
        .map(ClassDesign::replication)
        .filter(ClassDesign.Replication::needsForcedFailover)
        .flatMap(each -> each.leading().stream())
        .anyMatch(leader -> !leader.region().equals(machines.region()));
  }

  private static String role(Machines machines, Deployment deployment, List<ClassDesign> classes) {
    boolean elected =
        classes.stream()
            .map(each -> each.replication().scheme())
            .anyMatch(scheme -> scheme == Scheme.SINGLE_LEADER || scheme == Scheme.FOLLOWER_READS);
    boolean witness =
        classes.stream()
            .flatMap(each -> each.replication().replicas().stream())
            .anyMatch(each ->
                each.role() == ReplicaRole.WITNESS && each.place().equals(machines.place()));
    // Without a single primary, the nodes are peers or hold the primaries of different shards.
    boolean peers =
        deployment.places(Deployment.Role.PRIMARY).isEmpty() && !hasLeadersInOneZone(deployment);
    String voter =
        peers
            ? "node"
            : EngineCatalogue.find(deployment)
                .map(each -> each.outline().voter())
                .orElse("replica");
    return switch (machines.role()) {
      case PRIMARY -> elected ? "leader" : "primary";
      case VOTER -> witness ? "witness" : voter;
      case STANDBY -> "standby";
      case READER -> "read replica";
      case COORDINATOR ->
          Companions.coordinator(deployment)
              .map(part -> part.name() + " node")
              .orElse("coordinator");
    };
  }
}
