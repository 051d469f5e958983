package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.Request;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.spring.Instance;
import dev.synod.junit.spring.Instances;
import dev.synod.junit.spring.Simulated;
import dev.synod.junit.spring.messaging.SimulatedMessages;
import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.Tasks;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter's beans in a simulation, with crashes and failed statements. */
@SpringBootTest(
    properties = {
      "logging.level.root=off",
      "spring.main.banner-mode=off",
      "synod.tasks.poll-interval=30s",
      "spring.kafka.producer.value-serializer=org.apache.kafka.common.serialization.LongSerializer"
    })
@Simulated(seeds = 3)
@Large
class SimulatedTest {

  @Autowired Sagas<Shop.Order> orders;
  @Autowired Stock stock;
  @Autowired Tasks<Deliveries.Delivery> deliveries;
  @Autowired TransactionTemplate transactions;

  @Test
  @Simulated(seeds = 6, instances = 2, faultLimit = 0)
  void aLockExcludesAnotherInstance(SimulatedRun run, Instances instances) throws Exception {
    for (Instance instance : instances.all()) {
      Stock own = instance.bean(Stock.class);
      instance.request(
          instance.toString(),
          () ->
              instance
                  .bean(DistributedLock.class)
                  .run(
                      "stock",
                      () -> {
                        if (own.items("lock").isEmpty()) {
                          own.add("lock of " + instance);
                        }
                      }));
    }
    run.join();
    assertThat(stock.items("lock")).hasSize(1);
  }

  @Test
  @Simulated(seeds = 6)
  void aDuplicateMessageHasAtMostOneEffect(SimulatedRun run, @Autowired Inbox inbox)
      throws Exception {
    run.request("first", () -> inbox.receive("7"));
    run.request("second", () -> inbox.receive("7"));
    run.join();
    assertThat(stock.items("message")).hasSizeLessThan(2);
  }

  @Test
  void recoveryCompletesASaga(SimulatedRun run) throws Exception {
    run.request("order", () -> orders.run("17", new Shop.Order(new UUID(1, 7))));
    run.settle(Duration.ofSeconds(50));
    assertThat(stock.items("saga").size()).isIn(0, 2);
  }

  @Test
  void aCommittedTaskRuns(SimulatedRun run) throws Exception {
    Request<?> add =
        run.request(
            "add",
            () ->
                transactions.execute(
                    status -> deliveries.add("1", new Deliveries.Delivery("task done"))));
    run.settle(Duration.ofSeconds(35));
    assertThat(stock.items("task").size())
        .isBetween(add.succeeded() ? 1 : 0, add.mayHaveSucceeded() ? 1 : 0);
  }

  @Test
  @Simulated(seeds = 1, faultLimit = 0)
  void theOutboxSendsToTheSimulatedBroker(
      SimulatedRun run,
      @Autowired KafkaOutbox<String, Long> outbox,
      @Autowired SimulatedMessages messages)
      throws Exception {
    run.request("send", () -> outbox.send("1", new ProducerRecord<>("weights", "hat", 7L)));
    run.joinTasks(Duration.ofMinutes(1));

    assertThat(messages.sent("weights")).hasSize(1);
  }
}
