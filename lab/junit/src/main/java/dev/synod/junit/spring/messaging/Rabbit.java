package dev.synod.junit.spring.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.junit.spring.remote.ActiveRun;
import dev.synod.junit.spring.remote.ClientSearch;
import dev.synod.junit.spring.remote.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.connection.Connection;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.support.DefaultMessagePropertiesConverter;
import org.springframework.context.ApplicationContext;

/** Spring AMQP for RabbitMQ. */
final class Rabbit implements Messaging {

  private final ApplicationContext context;
  private final ActiveRun run;
  private final Json json;
  private final RabbitRoutes routes;

  /** Templates that share a factory share a channel within a transaction. */
  private final IdentityHashMap<ConnectionFactory, ConnectionFactory> factories =
      new IdentityHashMap<>();

  Rabbit(ApplicationContext context, ActiveRun run, Json json) {
    this.context = context;
    this.run = run;
    this.json = json;
    this.routes = new RabbitRoutes(json);
  }

  @Override
  public void adapt(Object found, ClientSearch.Replacer replacer) {
    if (found instanceof RabbitTemplate) {
      replacer.replace(
          found,
          "connectionFactory",
          original ->
              original instanceof ConnectionFactory factory && Facade.methodsOf(factory) == null
                  ? factories.computeIfAbsent(factory, this::connectionFactory)
                  : original);
    }
  }

  private ConnectionFactory connectionFactory(ConnectionFactory original) {
    Connection connection =
        Facade.of(
            Connection.class,
            call ->
                switch (call.name()) {
                  case "createChannel" ->
                      new RabbitChannel(run, routes, null)
                          .open(call.get(0, Boolean.class), original.isPublisherConfirms());
                  case "isOpen" -> true;
                  case "close", "closeThreadChannel" -> null;
                  default -> Facade.UNSUPPORTED;
                });
    return Facade.of(
        ConnectionFactory.class,
        call ->
            switch (call.name()) {
              case "createConnection" -> connection;
              case "getPublisherConnectionFactory" -> null;
              default -> call.on(original);
            });
  }

  @Override
  public List<Listener> takeOverContainers(List<Listener> stopped) {
    List<Object> containers =
        new ArrayList<>(context.getBeansOfType(AbstractMessageListenerContainer.class).values());
    for (var registry : context.getBeansOfType(RabbitListenerEndpointRegistry.class).values()) {
      containers.addAll(registry.getListenerContainers());
    }
    List<Listener> listeners = new ArrayList<>();
    List<String> queues = new ArrayList<>();
    for (Object any : containers) {
      if (!(any instanceof AbstractMessageListenerContainer container)) {
        throw new IllegalStateException(any.getClass().getName() + " is not simulated");
      }
      if (container.isAutoStartup()) {
        listeners.add(new RabbitReceiver(container, run, routes));
        queues.addAll(List.of(container.getQueueNames()));
      } else {
        stopped.add(new RabbitReceiver(container, run, routes));
      }
      container.setAutoStartup(false);
      ConnectionFactory original = container.getConnectionFactory();
      container.setConnectionFactory(
          Facade.of(
              ConnectionFactory.class,
              call -> call.name().equals("createConnection") ? refuse() : call.on(original)));
    }
    routes.readDeclarations(context, queues);
    listeners.sort(Comparator.comparing(Object::toString));
    return listeners;
  }

  private static Object refuse() {
    throw ActiveRun.refuse(
        "starting a RabbitMQ listener container by hand is not simulated; let it start"
            + " automatically");
  }

  @Override
  public boolean inject(Broker broker, String destination, @Nullable String key, Object body) {
    boolean queue = routes.isListenedTo(destination);
    if (!queue && !routes.isExchange(destination)) {
      return false;
    }
    Message message = broker.threads().outside(() -> convert(body));
    var published =
        new RabbitRoutes.Published(
            queue ? "" : destination,
            queue ? destination : Objects.requireNonNullElse(key, ""),
            new DefaultMessagePropertiesConverter()
                .fromMessageProperties(message.getMessageProperties(), UTF_8.name()),
            message.getBody());
    return routes.route(broker, published, false);
  }

  /** The other service presumably uses the same format as the application. */
  private Message convert(Object body) {
    MessageProperties properties = new MessageProperties();
    RabbitTemplate template = context.getBeanProvider(RabbitTemplate.class).getIfUnique();
    if (template != null) {
      return template.getMessageConverter().toMessage(body, properties);
    }
    if (body instanceof byte[] bytes) {
      return new Message(bytes, properties);
    }
    properties.setContentType(body instanceof String ? "text/plain" : "application/json");
    return new Message(json.write(body).getBytes(UTF_8), properties);
  }
}
