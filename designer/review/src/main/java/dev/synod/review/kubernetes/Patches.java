package dev.synod.review.kubernetes;

import dev.synod.review.container.Values;
import dev.synod.review.source.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies strategic merge patches and JSON patches, keeping the location of each value. */
final class Patches {

  private static final Map<String, String> MERGE_KEYS =
      Map.of(
          "containers",
          "name",
          "initContainers",
          "name",
          "env",
          "name",
          "volumes",
          "name",
          "volumeMounts",
          "mountPath",
          "topologySpreadConstraints",
          "topologyKey");

  private Patches() {}

  /** Lists are merged by key only in built-in kinds, whose schema Kustomize knows. */
  static Node merge(Node base, Node patch, boolean builtIn) {
    String directive = patch.get("$patch").text();
    if (directive.equals("delete")) {
      return new Node.Absent(patch.location());
    }
    if (!(patch instanceof Node.Mapping) || !base.isPresent() || directive.equals("replace")) {
      return patch;
    }
    Node merged = base;
    for (Map.Entry<String, Node> entry : patch.entries().entrySet()) {
      String key = builtIn ? MERGE_KEYS.get(entry.getKey()) : null;
      Node old = base.get(entry.getKey());
      Node value = entry.getValue();
      merged =
          Values.with(
              merged,
              entry.getKey(),
              key != null && value instanceof Node.Sequence
                  ? mergeList(old, value, key)
                  : merge(old, value, builtIn));
    }
    return merged;
  }

  private static Node mergeList(Node base, Node patch, String key) {
    Map<String, Node> items = new LinkedHashMap<>();
    if (patch.items().stream()
        .noneMatch(item -> item.get("$patch").isPresent() && !item.get(key).isPresent())) {
      base.items().forEach(item -> items.put(item.get(key).text(), item));
    }
    patch
        .items()
        .forEach(
            item -> items.merge(item.get(key).text(), item, (old, next) -> merge(old, next, true)));
    return new Node.Sequence(
        patch.location(),
        items.values().stream().filter(item -> item.get(key).isPresent()).toList());
  }

  /** Returns nothing if an operation is not add, replace or remove, or if its path is invalid. */
  static Optional<Node> apply(Node base, List<Node> operations) {
    Optional<Node> result = Optional.of(base);
    for (Node operation : operations) {
      List<String> path =
          Stream.of(operation.get("path").text().split("/", -1))
              .skip(1)
              .map(key -> key.replace("~1", "/").replace("~0", "~"))
              .toList();
      String name = operation.get("op").text();
      Node value =
          name.equals("remove") ? new Node.Absent(operation.location()) : operation.get("value");
      result =
          result
              .filter(node -> name.matches("add|replace|remove"))
              .flatMap(node -> set(node, path, value, name.equals("add")));
    }
    return result;
  }

  private static Optional<Node> set(Node node, List<String> path, Node value, boolean insert) {
    if (path.isEmpty()) {
      return Optional.of(value);
    }
    String key = path.getFirst();
    List<String> rest = path.subList(1, path.size());
    if (!(node instanceof Node.Sequence)) {
      return key.matches("-|\\d+") || path.size() > 100
          ? Optional.empty()
          : set(node.get(key), rest, value, insert).map(child -> Values.with(node, key, child));
    }
    List<Node> items = new ArrayList<>(node.items());
    int index = key.matches("\\d{1,6}") ? Integer.parseInt(key) : items.size();
    if (insert && rest.isEmpty() && index <= items.size()) {
      items.add(index, value);
    }
    if (index >= items.size()) {
      return Optional.empty();
    }
    return set(items.get(index), rest, value, insert)
        .map(child -> {
          items.set(index, child);
          return new Node.Sequence(
              node.location(), items.stream().filter(Node::isPresent).toList());
        });
  }
}
