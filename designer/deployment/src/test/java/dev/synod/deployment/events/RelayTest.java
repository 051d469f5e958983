package dev.synod.deployment.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleTopics;
import dev.synod.design.architecture.Topic.Source;
import dev.synod.testing.GuideCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The files contain the settings on which the RTO of a relay relies. */
class RelayTest {

  private static Sample.Files files(String id) {
    return SampleTopics.files(Sample.oneServer(id, "PostgreSQL", "17"));
  }

  /** The starter's tests run the guide's handler against a broker. */
  @Test
  void listenersGetTheErrorHandlerOfTheOutboxGuide() throws Exception {
    String guide = GuideCode.after("## With Spring Boot", "docs/libraries/outbox.md");
    for (Source source : List.of(Source.TASK_QUEUE, Source.OUTBOX)) {
      assertThat(
              SampleTopics.files(Sample.oneServer("postgresql", "PostgreSQL", "17"), source)
                  .text("kafka/README.md"))
          .contains(guide.substring(guide.indexOf("@Configuration")), "--topic shop.orders-dlt");
    }
  }

  @Test
  void synodsRelayKeepsItsOwnDeliveryTimeout() {
    Sample.Files files =
        SampleTopics.files(Sample.oneServer("postgresql", "PostgreSQL", "17"), Source.TASK_QUEUE);

    assertThat(files.text("kafka/shop.orders/producer.properties"))
        .contains("acks=all")
        .doesNotContain("delivery.timeout.ms");
  }

  @Test
  void patroniKeepsTheSlotThatTheConnectorUses() {
    Sample.Files files = files("patroni-synchronous");

    assertThat(files.text("patroni-synchronous/patroni.yml")).contains("wal_level: logical");
    assertThat(files.text("kafka/relay-patroni-synchronous/connector.json"))
        .contains("\"slot.name\": \"shop_outbox\"");
    assertThat(files.text("kafka/README.md"))
        .contains("slots.shop_outbox.type=logical", "an address that follows the primary");
  }

  @Test
  void aRelayThatLosesItsPositionIsNotSaidToContinue() {
    assertThat(files("postgresql").text("kafka/README.md"))
        .contains("position may not exist on the new primary")
        .doesNotContain("reconnects and continues");
  }
}
