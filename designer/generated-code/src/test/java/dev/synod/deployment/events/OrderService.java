package dev.synod.deployment.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.Sample;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.postgresql.ds.PGSimpleDataSource;

/** A service that uses the generated classes for the events of orders, on its own PostgreSQL. */
final class OrderService implements AutoCloseable {

  private final PostgresDatabase server;
  private final PGSimpleDataSource database = new PGSimpleDataSource();
  private final URLClassLoader classes;
  private final PostgresStore store;
  private final PostgresTasks tasks;
  private final TaskQueues queues;
  private final KafkaOutbox<?, ?> outbox;
  private final Object events;

  OrderService(Path directory, Sample.Files files, Properties producer)
      throws IOException, ReflectiveOperationException {
    assertThat(GeneratedJava.complaints(directory, files.all())).isEmpty();
    classes =
        new URLClassLoader(
            new URL[] {directory.resolve("out").toUri().toURL()}, getClass().getClassLoader());
    server = PostgresServer.unforced().newDatabase();
    server.execute("create table effects (position serial, effect text)");
    database.setUrl(server.url());
    PostgresSchema.create(database);
    PostgresTaskSchema.create(database);
    store = PostgresStore.over(database, new PostgresOptions(Duration.ofMinutes(1), false));
    tasks = PostgresTasks.over(database);
    queues = TaskQueues.over(tasks);
    Class<?> type = classes.loadClass("shop.OrdersEvents");
    outbox =
        (KafkaOutbox<?, ?>)
            type.getMethod("outbox", TaskQueues.class, Map.class).invoke(null, queues, producer);
    events = type.getConstructor(KafkaOutbox.class).newInstance(outbox);
  }

  void place(String id, String payload, boolean commits)
      throws SQLException, ReflectiveOperationException {
    try (Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      Object joined =
          events.getClass().getMethod("in", Connection.class).invoke(events, connection);
      events.getClass().getMethod("place", String.class, String.class).invoke(joined, id, payload);
      if (commits) {
        connection.commit();
      } else {
        connection.rollback();
      }
    }
  }

  /** Inserts the event into a table, and returns false if it is a duplicate. */
  boolean consume(String group, ConsumerRecord<String, String> event, String table)
      throws ReflectiveOperationException {
    Class<?> type = classes.loadClass("shop.OrdersConsumer");
    Class<?> handler = classes.loadClass("shop.OrdersConsumer$Handler");
    String insert =
        "insert into %s (effect) values ('%s %s')".formatted(table, group, event.value());
    Object inserting =
        Proxy.newProxyInstance(
            classes,
            new Class<?>[] {handler},
            (proxy, method, arguments) -> {
              try (Statement statement = ((Connection) arguments[0]).createStatement()) {
                return statement.execute(insert);
              }
            });
    Object consumer =
        type.getConstructor(DataSource.class, CoordinationStore.class, String.class)
            .newInstance(database, store, group);
    return (Boolean)
        type.getMethod("process", ConsumerRecord.class, handler).invoke(consumer, event, inserting);
  }

  String effects() throws SQLException {
    return server.value("select string_agg(effect, ', ' order by position) from effects");
  }

  @Override
  public void close() throws IOException {
    try (classes;
        store;
        tasks;
        queues) {
      outbox.close();
    }
  }
}
