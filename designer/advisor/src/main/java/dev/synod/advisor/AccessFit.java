package dev.synod.advisor;

import dev.synod.advisor.engine.EngineConfiguration;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.InvariantType;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.OperationKind;
import dev.synod.design.requirements.DataClass.Pick;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tests which engines have statements for queues, rankings and expiry. */
final class AccessFit {

  /** They find values by their keys only, or lock a whole range to find the first one. */
  private static final List<String> BY_KEY =
      List.of("Amazon DynamoDB", "Azure Cosmos DB", "Cassandra", "etcd", "ZooKeeper", "BFT-SMaRt");

  private AccessFit() {}

  /** The reason why an engine lacks a kind of access that a class needs; null if it has all. */
  static @Nullable String lacks(EngineConfiguration engine, DataClass data) {
    boolean takes = data.ops().stream().anyMatch(Operation::isTake);
    boolean ranks = data.ops().stream().anyMatch(Operation::isTop);
    if ((takes || ranks) && (BY_KEY.contains(engine.engine()) || isSpread(engine))) {
      return "it does not find values in the order of " + by(data);
    }
    if (takes && engine.engine().equals("Google Spanner")) {
      return "those who take jobs at the same time wait for each other";
    }
    return data.expiresAfterSeconds() == null ? null : lacksExpiry(engine, data, takes || ranks);
  }

  /** Whether all values of a class have to be on one server, for the scripts that order them. */
  static boolean needsOneShard(EngineConfiguration engine, DataClass data) {
    return engine.is("Redis") && data.ops().stream().anyMatch(each -> each.pick() != null);
  }

  /** Whether it keeps the values in order whose keys have the same first part. */
  static boolean scansWithinKey(EngineConfiguration engine, DataClass data) {
    return engine.is("Cassandra") && data.key() != null && data.key().contains(",");
  }

  private static String by(DataClass data) {
    return data.ops().stream()
        .flatMap(each -> Stream.ofNullable(each.pick()))
        .map(Pick::by)
        .findFirst()
        .orElse("a column");
  }

  /** Whether its keys are on several servers, of which no script or command sees all. */
  private static boolean isSpread(EngineConfiguration engine) {
    return !engine.partitioning().isEmpty()
        && (engine.engine().equals("Redis") || engine.engine().equals("MongoDB"));
  }

  private static @Nullable String lacksExpiry(
      EngineConfiguration engine, DataClass data, boolean ordered) {
    return switch (engine.compatibleEngine()) {
      case "Redis" ->
          ordered || hasOtherUniques(data)
              ? "expired values would stay in what it finds them by"
              : null;
      case "Cassandra" ->
          (data.conflict() != null && data.conflict().crdt() != null)
                  || !data.invariants().isEmpty()
                  || data.ops().stream().anyMatch(each -> each.kind() == OperationKind.RMW)
              ? "its columns expire one by one, those first that did not change"
              : null;
      case "Amazon DynamoDB" ->
          hasOtherUniques(data) || engine.id().endsWith("strong")
              ? "Synod has no statements for it that let these values expire"
              : null;
      case "Google Spanner", "Azure Cosmos DB", "etcd", "ZooKeeper", "BFT-SMaRt" ->
          "Synod has no statements for it that let values expire";
      default -> null;
    };
  }

  private static boolean hasOtherUniques(DataClass data) {
    return data.invariants().stream()
        .anyMatch(each ->
            each.type() == InvariantType.SEQUENCE
                || (each.type() == InvariantType.UNIQUE && !EngineFit.isOfKey(each, data)));
  }
}
