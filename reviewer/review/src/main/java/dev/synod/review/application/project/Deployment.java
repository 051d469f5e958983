package dev.synod.review.application.project;

import dev.synod.design.document.DocumentException;
import dev.synod.review.container.Container;
import dev.synod.review.container.Products;
import dev.synod.review.container.Values;
import dev.synod.review.helm.Nodes;
import dev.synod.review.kubernetes.ManifestFiles;
import dev.synod.review.kubernetes.Manifests;
import dev.synod.review.kubernetes.Resource;
import dev.synod.review.source.Environments;
import dev.synod.review.source.Node;
import dev.synod.review.source.SourceFile;
import dev.synod.review.source.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Kubernetes workload, the values of a chart or a Compose service that may run in production.
 *
 * @param replicas the maximum of the autoscaler if there is one; absent if the number is not known
 */
record Deployment(
    String name, String image, String environment, Node replicas, Map<String, Node> variables) {

  static List<Deployment> in(Sources sources) {
    List<Deployment> found = new ArrayList<>();
    ManifestFiles files = new ManifestFiles(sources);
    for (SourceFile file : sources.all()) {
      try {
        if (file.hasDataName() && file.name().startsWith("values")) {
          readValues(sources, file, found);
        } else if (!BuildModule.isCode(file)
            && !files.take(file)
            && file.keys().contains("services")) {
          readCompose(document(file), Environments.of(sources.relative(file.path())), found);
        }
      } catch (DocumentException expected) {
        // The reader of the format reports the damaged file.
      }
    }
    Manifests manifests = files.deployed();
    Stream.of("Deployment", "StatefulSet", "DeploymentConfig", "Rollout")
        .flatMap(kind -> manifests.all(kind).stream())
        .forEach(workload -> readWorkload(sources, manifests, workload, found));
    found.removeIf(each ->
        !Environments.mayBeProduction(each.environment)
            || Environments.isHiddenOutsideProduction(
                sources.relative(Path.of(each.replicas.location().file())))
            || Products.isStore(each.image));

    return found;
  }

  /**
   * Returns the largest deployment that has one of the names, or an image with such a name.
   *
   * @param alone whether the repository has no other service, so that a name may have a prefix
   */
  static Optional<Deployment> named(Set<String> names, boolean alone, List<Deployment> all) {
    return all.stream()
        .filter(each ->
            Stream.of(each.name, each.image.replaceAll(".*/|[:@].*", ""))
                .map(BuildModule::plain)
                .anyMatch(name ->
                    names.contains(name) || (alone && names.stream().anyMatch(name::endsWith))))
        .max(
            Comparator.comparing((Deployment each) -> Environments.isProduction(each.environment))
                .thenComparing(each -> Values.number(each.replicas).orElse(Integer.MAX_VALUE)));
  }

  Optional<Service.Replicas> count() {
    return Values.number(replicas)
        .filter(count -> count > 0)
        .map(count -> new Service.Replicas(count, replicas.location()));
  }

  private static void readWorkload(
      Sources sources, Manifests manifests, Resource workload, List<Deployment> found) {
    Node replicas =
        Stream.of("HorizontalPodAutoscaler", "ScaledObject")
            .flatMap(kind ->
                manifests
                    .referringTo(
                        workload,
                        kind,
                        each -> each.spec("scaleTargetRef", "name").text().equals(workload.name()))
                    .stream())
            .map(
                each -> Values.firstPresent(each.spec("maxReplicas"), each.spec("maxReplicaCount")))
            .findFirst()
            .orElse(
                Values.firstPresent(
                    workload.spec("replicas"), new Node.Scalar(workload.location(), "1")));
    String environment =
        manifests.environment(workload)
            + " "
            + Environments.of(sources.relative(Path.of(workload.origin())));
    Node known = workload.unresolved() == null ? replicas : new Node.Absent(workload.location());
    for (Container each : manifests.containers(workload)) {
      found.add(
          new Deployment(
              workload.name(), each.image().text(), environment, known, each.environment()));
    }
  }

  /** Reads the keys that {@code helm create} writes, at the top and in each top-level section. */
  private static void readValues(Sources sources, SourceFile file, List<Deployment> found)
      throws DocumentException {
    Node values =
        Nodes.merge(
            document(sources.open(file.path().resolveSibling("values.yaml")).orElse(file)),
            document(file));
    Node chart = document(sources.open(file.path().resolveSibling("Chart.yaml")).orElse(file));
    String environment = Environments.ofValues(sources.relative(file.path()));
    Map<String, Node> sections = new LinkedHashMap<>(values.entries());
    sections.putIfAbsent(chart.get("name").text(), values);
    sections.forEach((name, section) -> {
      Node replicas =
          Values.isTrue(section.get("autoscaling", "enabled"))
              ? section.get("autoscaling", "maxReplicas")
              : Values.firstPresent(section.get("replicaCount"), section.get("replicas"));
      String image = section.get("image").text() + section.get("image", "repository").text();
      if (replicas.isPresent()) {
        found.add(
            new Deployment(name, image, environment, replicas, variablesIn(section.get("env"))));
      }
    });
  }

  /** A service is taken for a developer's unless it has replicas or is named for production. */
  private static void readCompose(Node file, String environment, List<Deployment> found) {
    file.get("services")
        .entries()
        .forEach((name, service) -> {
          Node replicas =
              Values.firstPresent(service.get("deploy", "replicas"), service.get("scale"));
          if (Values.number(replicas).orElse(1) > 1 || Environments.isProduction(environment)) {
            found.add(
                new Deployment(
                    name,
                    service.get("image").text(),
                    environment,
                    replicas,
                    variablesIn(service.get("environment"))));
          }
        });
  }

  private static Map<String, Node> variablesIn(Node node) {
    Map<String, Node> variables = new LinkedHashMap<>(node.entries());
    for (Node item : node.items()) {
      String[] pair = item.text().split("=", 2);
      variables.put(
          pair[0] + item.get("name").text(),
          pair.length == 2 ? new Node.Scalar(item.location(), pair[1]) : item.get("value"));
    }
    return variables;
  }

  private static Node document(SourceFile file) throws DocumentException {
    return file.documents().stream().findFirst().orElse(new Node.Absent(file.location()));
  }
}
