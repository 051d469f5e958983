package dev.synod.advisor.events;

import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.Topic.Source;
import java.util.ArrayList;
import java.util.List;

/** The assumptions behind the topics of a design, and the notes for its summary. */
final class EventAssumptions {

  /** Up to this rate, a relational database serves consumers that poll a table. */
  private static final double TABLE_EVENTS_PER_SECOND = 1_000;

  private final List<Assumption> list = new ArrayList<>();

  private EventAssumptions() {}

  static List<Assumption> of(List<PlannedTopic> topics, TeamKafka kafka, double dollars) {
    EventAssumptions assumptions = new EventAssumptions();
    assumptions.cost(kafka);
    topics.forEach(assumptions::topic);
    double delivered =
        topics.stream().mapToDouble(each -> EventStream.sum(each.stream().consumed())).sum();
    if (!kafka.runs() && delivered <= TABLE_EVENTS_PER_SECOND) {
      assumptions.add(
          Assumption.NOTICE + "kafka.table",
          ("At %s deliveries/s, a database table that consumers poll is enough, and saves a new"
                  + " Kafka cluster (%s). To design without Kafka, list it in `engines.avoid`; if"
                  + " you already run it, in `engines.have`")
              .formatted(Formatting.number(Math.ceil(delivered)), Formatting.perMonth(dollars)),
          "a rule of thumb",
          "whether the system needs Kafka");
    }
    if (kafka.product() == KafkaProduct.EVENT_HUBS) {
      assumptions.add(
          Assumption.NOTICE + "kafka.event-hubs",
          "Event Hubs manages replication itself, and limits partitions, retention and event size"
              + " by tier. Synod does not check these limits; create the event hubs in Azure",
          "`engines.have` lists Event Hubs",
          "whether the topics can be created as designed");
    }
    return assumptions.list;
  }

  private void cost(TeamKafka kafka) {
    add(
        "kafka.cost",
        "the Kafka cost is an estimate for uncompressed events, %s, at %s MB/s per broker vCPU"
            .formatted(
                kafka.runs()
                    ? "as a share of a cluster that the team runs in each region with a topic"
                    : "on a new cluster",
                Formatting.number(KafkaBill.VCPU_MB_PER_SECOND)),
        KafkaBill.PRICE_SOURCE,
        "the total cost");
  }

  private void topic(PlannedTopic planned) {
    EventStream stream = planned.stream();
    String id = stream.id();
    if (stream.givenRetention() == null && !stream.events().compacted()) {
      // For a log, the topic holds the only copy, so its reader must not overlook the deletion.
      add(
          (stream.isLog() ? Assumption.NOTICE : "") + id + ".events.retention",
          "Kafka deletes the events of `%s` after %s. Set `events.retention` to change this"
              .formatted(id, Formatting.duration(EventStream.DEFAULT_RETENTION_SECONDS)),
          "Kafka's default",
          "how far back consumers can replay, and the storage cost");
    }
    if (stream.events().compacted() && new TopicSizing(stream, null).latestGb() == null) {
      add(
          id + ".events.compacted",
          "the compacted topic of `%s` is sized as if no event replaced another".formatted(id),
          "the requirements give neither `storageGb` nor the number of keys",
          "the storage cost");
    }
    if (planned.topic().source() != Source.PRODUCERS) {
      add(
          id + ".events.load",
          ("recording an event costs the database of `%s` as much CPU time as one more write, and"
                  + " %s GB for a day of events%s; the writes of consumers are not included")
              .formatted(
                  id,
                  Formatting.number(Math.ceil(stream.outboxGb())),
                  stream.data().storageGb() == null
                      ? ", which the design counts only if `storageGb` is set"
                      : ""),
          planned.topic().source() == Source.TASK_QUEUE
              ? "a task is inserted with each write, and claimed, completed and deleted in batches"
              : "an outbox row is inserted with each write, and deleted later",
          "the size of the database");
    }
  }

  private void add(String id, String statement, String source, String affects) {
    list.add(new Assumption(id, statement, null, source, affects, null, affects));
  }
}
