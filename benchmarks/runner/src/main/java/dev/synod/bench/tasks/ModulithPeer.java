package dev.synod.bench.tasks;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.modulith.events.config.EventPublicationAutoConfiguration;
import org.springframework.modulith.events.core.EventSerializer;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The event publication registry of Spring Modulith, which hands each event to a local thread after
 * the commit. Completed publications are deleted, and the listener opens no transaction of its own.
 * Only a resubmission finds stored events.
 */
public final class ModulithPeer implements Contender {
  private static final String JDBC =
      "org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration";
  private static final Map<String, Object> PROPERTIES =
      Map.of(
          "spring.modulith.events.completion-mode", "DELETE",
          "spring.modulith.events.jdbc.schema-initialization.enabled", "true");

  private final Database database;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final TransactionTemplate transactions;
  private volatile boolean started;

  /** The event. */
  public record Mail(int number) {}

  /** The listener, which Spring subclasses. */
  @EnableAsync
  @EnableTransactionManagement
  public static class Sender {
    private final Ledger ledger;

    Sender(Ledger ledger) {
      this.ledger = ledger;
    }

    /** The handler. */
    @Async
    @TransactionalEventListener
    public void on(Mail mail) {
      ledger.ran(mail.number());
    }
  }

  /** This is cheaper than the JSON serializer that applications use. */
  private static final class NumberSerializer implements EventSerializer {
    @Override
    public Object serialize(Object event) {
      return Integer.toString(((Mail) event).number());
    }

    @Override
    public <T> T deserialize(Object serialized, Class<T> type) {
      return type.cast(new Mail(Integer.parseInt(serialized.toString())));
    }
  }

  ModulithPeer(Database database, Ledger ledger) throws ClassNotFoundException {
    this.database = database;
    JdbcTransactionManager manager = new JdbcTransactionManager(database.pool());
    transactions = new TransactionTemplate(manager);
    Executor executor =
        work -> {
          if (started) {
            threads.execute(work);
          }
        };
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("bench", PROPERTIES));
    context.getBeanFactory().registerSingleton("dataSource", database.pool());
    context.registerBean(JdbcTemplate.class, () -> new JdbcTemplate(database.pool()));
    context.registerBean(JdbcTransactionManager.class, () -> manager);
    context.registerBean("taskExecutor", Executor.class, () -> executor);
    context.registerBean(EventSerializer.class, NumberSerializer::new);
    context.registerBean(Sender.class, () -> new Sender(ledger));
    context.register(Class.forName(JDBC), EventPublicationAutoConfiguration.class);
    context.refresh();
  }

  @Override
  public void store(int first, int count) {
    transactions.executeWithoutResult(status ->
        IntStream.range(first, first + count).forEach(n -> context.publishEvent(new Mail(n))));
  }

  @Override
  public void start() {
    started = true;
    context.getBean(IncompleteEventPublications.class).resubmitIncompletePublications(any -> true);
  }

  @Override
  public long order(int number) {
    Long commit =
        transactions.execute(status -> {
          DbSchedulerPeer.insertOrder(database, number);
          context.publishEvent(new Mail(number));
          return System.nanoTime();
        });
    return Objects.requireNonNull(commit);
  }

  @Override
  public String unfinished() {
    return "select count(*) from event_publication";
  }

  @Override
  public void close() {
    threads.close();
    context.close();
  }
}
