package dev.synod.design.architecture;

import dev.synod.design.architecture.Topic.Source;
import java.util.Optional;

/**
 * What carries the changes of a database to a topic.
 *
 * @param name its name, for use in a sentence
 */
public record EventRelay(Source kind, String name) {

  /** The name of the relay of an outbox table. */
  public static final String DEBEZIUM = "Debezium";

  /** The relay of the library, which a design can select wherever an outbox table is possible. */
  public static final EventRelay TASK_QUEUE = new EventRelay(Source.TASK_QUEUE, "Synod's relay");

  /** Returns the connector for a deployment, or nothing if Synod knows none for its engine. */
  public static Optional<EventRelay> of(Deployment deployment) {
    return of(Configuration.of(deployment));
  }

  /** Returns the connector for a configuration, or nothing if Synod knows none for its engine. */
  public static Optional<EventRelay> of(Configuration configuration) {
    return switch (configuration.product()) {
      case POSTGRESQL, PATRONI, CLOUDNATIVEPG, MANAGED_POSTGRESQL, MARIADB, MYSQL, MANAGED_MYSQL ->
          Optional.of(new EventRelay(Source.OUTBOX, DEBEZIUM));
      case COCKROACHDB -> changes("a CockroachDB changefeed");
      case YUGABYTEDB -> changes("YugabyteDB change data capture");
      case SPANNER -> changes("a Spanner change stream");
      case CASSANDRA -> changes("Cassandra change data capture");
      case MONGODB, MONGODB_ATLAS -> changes("a MongoDB change stream");
      case DYNAMODB -> changes("DynamoDB Streams");
      case COSMOS_DB -> changes("the Cosmos DB change feed");
      case REDIS, MANAGED_REDIS, ETCD, ZOOKEEPER, BFTSMART -> Optional.empty();
    };
  }

  /** Returns the name of a topic's relay, or an empty string if producers publish directly. */
  public static String nameFor(Design design, Topic topic) {
    if (topic.source() == Source.TASK_QUEUE) {
      return TASK_QUEUE.name();
    }
    return design.deployments().stream()
        .filter(deployment -> deployment.classes().contains(topic.dataClass()))
        .flatMap(deployment -> of(deployment).stream())
        .map(EventRelay::name)
        .findFirst()
        .orElse("");
  }

  private static Optional<EventRelay> changes(String name) {
    return Optional.of(new EventRelay(Source.CHANGE_STREAM, name));
  }
}
