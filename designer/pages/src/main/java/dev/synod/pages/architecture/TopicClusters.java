package dev.synod.pages.architecture;

import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Environment.Site;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.KafkaCluster;
import dev.synod.design.architecture.Topic;
import dev.synod.design.architecture.Topic.Source;
import dev.synod.design.architecture.Topic.Standby;
import dev.synod.pages.architecture.Cluster.Clients;
import dev.synod.pages.architecture.Cluster.End;
import dev.synod.pages.architecture.Cluster.Group;
import dev.synod.pages.architecture.Cluster.Kind;
import dev.synod.pages.architecture.Cluster.Link;
import dev.synod.pages.architecture.Cluster.Node;
import dev.synod.pages.architecture.Cluster.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Derives the Kafka band of a diagram from the topics of a design. */
final class TopicClusters {

  private TopicClusters() {}

  /** Returns one band for all topics, or none if the design has no topics. */
  static List<Cluster> of(Design design) {
    if (design.topics().isEmpty()) {
      return List.of();
    }
    List<Node> nodes = new ArrayList<>();
    Set<Link> links = new LinkedHashSet<>();
    for (KafkaCluster cluster : design.kafkaClusters()) {
      List<Node> brokers = brokers(design, cluster);
      nodes.addAll(brokers);
      if (brokers.size() > 1) {
        links.add(new Link(null, List.<End>copyOf(brokers), true, "acks=all"));
      }
    }
    for (Topic topic : design.topics()) {
      Standby standby = topic.standby();
      if (standby != null && standby.mirrored()) {
        Group home = new Group(topic.regions().getFirst());
        links.add(new Link(home, List.of(new Group(standby.region())), false, "MirrorMaker 2"));
      }
    }
    double dollars = design.kafkaClusters().stream().mapToDouble(KafkaCluster::costPerMonth).sum();
    return List.of(
        new Cluster(
            design.kafkaClusters().getFirst().product(),
            Clusters.names(design.topics().stream().map(Topic::dataClass).toList()),
            List.of(
                Formatting.count(design.topics().size(), "topic"),
                design.kafkaClusters().getFirst().shared() ? "existing cluster" : "new cluster",
                "about " + Formatting.perMonth(dollars)),
            nodes,
            List.copyOf(links),
            clients(design)));
  }

  /** The size of a cluster that the team already runs is unknown. */
  private static List<Node> brokers(Design design, KafkaCluster cluster) {
    boolean active =
        design.topics().stream().anyMatch(topic -> topic.regions().contains(cluster.region()));
    List<Node> nodes = new ArrayList<>();
    int zones = cluster.zones().size();
    for (int zone = 0; zone < zones; zone++) {
      nodes.add(
          new Node(
              cluster.region(),
              cluster.zones().get(zone),
              active ? Kind.REPLICA : Kind.FOLLOWER,
              active ? "broker" : "DR broker",
              cluster.shared() ? 1 : (cluster.brokers() + zones - 1 - zone) / zones));
    }
    return nodes;
  }

  private static List<Clients> clients(Design design) {
    List<Clients> all = new ArrayList<>();
    for (Site site : design.environment().regions()) {
      String region = site.id();
      Set<Route> routes = new LinkedHashSet<>();
      double in = 0;
      double out = 0;
      for (Topic topic : design.topics()) {
        double published = published(topic, region);
        double consumed = topic.load().consumed().getOrDefault(region, 0.0);
        in += published;
        out += consumed;
        if (published > 0) {
          routes.add(new Route(new Group(nearest(design, topic, region)), publisher(topic)));
        }
        if (consumed > 0) {
          topic
              .regions()
              .forEach(each -> routes.add(new Route(new Group(each), "consume from " + each)));
        }
      }
      if (!routes.isEmpty()) {
        all.add(
            new Clients(
                region,
                "%s events/s in, %s out"
                    .formatted(Formatting.number(Math.ceil(in)), Formatting.number(Math.ceil(out))),
                List.copyOf(routes)));
      }
    }
    return all;
  }

  /** A relay publishes the writes of all regions where the topic is. */
  private static double published(Topic topic, String region) {
    if (topic.source() == Source.PRODUCERS) {
      return topic.load().published().getOrDefault(region, 0.0);
    }
    return topic.regions().contains(region) ? topic.load().eventsPerSecond() : 0;
  }

  private static String publisher(Topic topic) {
    return switch (topic.source()) {
      case PRODUCERS -> "publish";
      case OUTBOX, TASK_QUEUE -> "outbox relay publishes";
      case CHANGE_STREAM -> "change stream publishes";
    };
  }

  private static String nearest(Design design, Topic topic, String region) {
    return topic.regions().contains(region)
        ? region
        : topic.regions().stream()
            .min(
                Comparator.comparingDouble(
                    each -> design.environment().topology().roundTripMillis(region, each)))
            .orElseThrow();
  }
}
