package dev.synod.clients;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Consumer;
import com.rabbitmq.client.Envelope;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.amqp.rabbit.connection.Connection;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/** What a listener container tells the broker about a message whose listener has failed. */
final class RabbitFacts {

  private RabbitFacts() {}

  @Fact(of = "Spring AMQP", when = "Listener throws")
  static String failingListener(Setting setting) throws Exception {
    var consumer = new CompletableFuture<Consumer>();
    var requeued = new CompletableFuture<Object>();
    Channel channel =
        Reflection.answering(
            Channel.class,
            Map.of(
                "isOpen", values -> true,
                "basicConsume",
                    values -> {
                      var subscriber = (Consumer) values[values.length - 1];
                      subscriber.handleConsumeOk("tag");
                      consumer.complete(subscriber);
                      return "tag";
                    },
                "basicCancel",
                    values -> {
                      consumer.join().handleCancelOk("tag");
                      return null;
                    },
                "basicReject", values -> requeued.complete(values[1]),
                "basicNack", values -> requeued.complete(values[2])));
    Connection connection =
        Reflection.answering(
            Connection.class, Map.of("isOpen", values -> true, "createChannel", values -> channel));
    var container =
        new SimpleMessageListenerContainer(
            Reflection.answering(
                ConnectionFactory.class, Map.of("createConnection", values -> connection)));
    container.setQueueNames("orders");
    container.setReceiveTimeout(10);
    container.setMessageListener(message -> {
      throw new IllegalStateException("the order does not exist");
    });
    if (setting.is("setDefaultRequeueRejected(false)")) {
      container.setDefaultRequeueRejected(false);
    }
    container.start();
    try {
      // The message is marked as redelivered: a second failure is treated like the first.
      consumer
          .get(1, TimeUnit.MINUTES)
          .handleDelivery(
              "tag", new Envelope(1, true, "", "orders"), new AMQP.BasicProperties(), new byte[0]);
      return (boolean) requeued.get(1, TimeUnit.MINUTES)
          ? "requeued, even if redelivered"
          : "rejected without requeue";
    } finally {
      container.stop();
    }
  }
}
