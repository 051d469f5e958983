package dev.synod.boot;

import dev.synod.spring.idempotency.Idempotent;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/** The starter prepares this listener's container at startup, by a method that differs by line. */
@Component
class Restocking {

  @KafkaListener(topics = "stock", groupId = "shop", autoStartup = "false")
  @Idempotent
  public void on(String item) {}
}
