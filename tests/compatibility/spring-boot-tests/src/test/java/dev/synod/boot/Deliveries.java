package dev.synod.boot;

import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A queue whose handler writes with JPA. */
@Configuration(proxyBeanMethods = false)
class Deliveries {

  record Delivery(String item) {}

  @Bean
  Tasks<Delivery> deliveryQueue(TaskQueues queues, Stock stock) {
    return queues
        .of("delivery", Delivery.class)
        .handleInTransaction((delivery, task, connection) -> stock.add(delivery.item()));
  }
}
