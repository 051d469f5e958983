package dev.synod.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

/**
 * Kills and pauses real processes. The system property {@code synod.crash.kills} sets the number of
 * kills, and {@code synod.crash.seed} selects another order of faults.
 */
@Integration
@UsesSharedServer
class OutboxProcessFaultTest {
  private static final KafkaBroker BROKER = KafkaBroker.shared();
  private static final List<String> QUEUES = List.of("kafka", "ledger", "saga/order");

  @Test
  void everyCommittedEventHasOneEffectInOrderAndEverySagaOneOutcome() throws Exception {
    long seed = Long.getLong("synod.crash.seed", 1);
    try (PostgresServer engine = PostgresServer.start();
        Connection connection = engine.dataSource().getConnection();
        Campaign campaign = new Campaign(BROKER, engine.port(), connection, seed)) {
      PostgresSchema.create(engine.dataSource());
      PostgresTaskSchema.create(engine.dataSource());
      Books.create(connection);
      BROKER.create(MemberProgram.TOPIC, MemberProgram.PARTITIONS, Map.of());

      campaign.run(Integer.getInteger("synod.crash.kills", 6));
      campaign.await(
          "both a signal and a timeout have won",
          () -> Books.number(connection, "select count(distinct answer) from saga") >= 2);
      campaign.stopProducing();
      try (TaskStore tasks = PostgresTasks.over(engine.dataSource())) {
        drain(campaign, connection, tasks);
        for (String queue : QUEUES) {
          assertThat(tasks.list(queue, TaskState.DEAD, 0, 10)).as("dead letters").isEmpty();
        }
      }
      List<ConsumerRecord<byte[], byte[]>> log = BROKER.read(MemberProgram.TOPIC);
      try (Admin admin = BROKER.admin()) {
        campaign.await("the consumer has seen all copies", () -> consumed(admin) >= log.size());
      }

      System.out.printf(
          "seed %d: %s; %s; %s%n", seed, campaign, Books.totals(connection), copies(log));
      assertThat(Books.violations(connection)).as("seed %d", seed).isEmpty();
      assertThat(Books.number(connection, "select count(*) from rolled_back")).isPositive();
      eachCheckFindsItsViolation(connection);
    }
  }

  /** Work that is lost never finishes, so a timeout reports what is missing. */
  private static void drain(Campaign campaign, Connection connection, TaskStore tasks)
      throws Exception {
    try {
      campaign.await(
          "all work is done",
          () ->
              Books.backlog(connection) <= 0
                  && Books.unfinishedSagas(connection) == 0
                  && QUEUES.stream().allMatch(queue -> isIdle(tasks, queue)));
    } catch (AssertionError stuck) {
      throw new AssertionError(
          Books.violations(connection) + " " + QUEUES.stream().map(tasks::statistics).toList(),
          stuck);
    }
  }

  /**
   * If a worker is killed just after its saga has taken an early signal, the signal's task remains
   * until its next look at the saga, ten minutes later.
   */
  private static boolean isIdle(TaskStore tasks, String queue) {
    return tasks.list(queue, TaskState.WAITING, 0, 500).stream()
            .allMatch(task -> task.id().startsWith("signal/"))
        && tasks.statistics(queue).running() == 0;
  }

  private static long consumed(Admin admin) throws Exception {
    return admin
        .listConsumerGroupOffsets("effects")
        .partitionsToOffsetAndMetadata()
        .get()
        .values()
        .stream()
        .filter(Objects::nonNull)
        .mapToLong(OffsetAndMetadata::offset)
        .sum();
  }

  private static String copies(List<ConsumerRecord<byte[], byte[]>> log) {
    Map<String, Long> latest = new HashMap<>();
    int late = 0;
    for (ConsumerRecord<byte[], byte[]> record : log) {
      long number = Long.parseLong(new String(record.value(), UTF_8));
      late += latest.merge(new String(record.key(), UTF_8), number, Math::max) > number ? 1 : 0;
    }
    long repeated = log.size() - log.stream().map(KafkaOutbox::idOf).distinct().count();
    return "%d repeated records in Kafka, %d of them after a later one".formatted(repeated, late);
  }

  private static void eachCheckFindsItsViolation(Connection connection) throws SQLException {
    String first = "(select min(position) from effect where key = 'key-0' and path = 'kafka')";
    Map<String, String> damage =
        Map.of(
            "lost",
            "delete from effect where position = " + first,
            "never committed",
            "insert into effect (path, id, key, number) values ('handler', 'x', 'key-x', 1)",
            "applied twice",
            "insert into effect select * from effect where position = " + first,
            "out of order",
            "update effect set number = -number",
            "wrong saga outcome",
            "update saga set answer = 'TOO_LATE' where answer = 'ACCEPTED'");
    connection.setAutoCommit(false);
    for (Map.Entry<String, String> each : damage.entrySet()) {
      Books.query(connection, each.getValue());
      assertThat(Books.violations(connection)).anyMatch(found -> found.startsWith(each.getKey()));
      connection.rollback();
    }
  }
}
