package dev.synod.bench.tasks;

import com.gruelbox.transactionoutbox.Dialect;
import com.gruelbox.transactionoutbox.Instantiator;
import com.gruelbox.transactionoutbox.Persistor;
import com.gruelbox.transactionoutbox.ThreadLocalContextTransactionManager;
import com.gruelbox.transactionoutbox.TransactionManager;
import com.gruelbox.transactionoutbox.TransactionOutbox;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * The gruelbox transaction outbox, which hands each task to a local thread after the commit. Only a
 * flush finds stored tasks, once their first attempt is overdue.
 */
public final class GruelboxPeer implements Contender {
  private static final Duration RETRY_AFTER = Duration.ofMinutes(2);

  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final ThreadLocalContextTransactionManager transactions;
  private final TransactionOutbox outbox;
  private volatile boolean started;

  /** The outbox records calls of an interface's methods. */
  public interface Sender {
    /** The handler. */
    void send(int number);
  }

  /** The outbox calls the handler by reflection. */
  public static final class LedgerSender implements Sender {
    private final Ledger ledger;

    private LedgerSender(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    public void send(int number) {
      ledger.ran(number);
    }
  }

  GruelboxPeer(Database database, Ledger ledger) {
    Sender sender = new LedgerSender(ledger);
    Clock now = Clock.systemUTC();
    Clock earlier = Clock.offset(now, RETRY_AFTER.multipliedBy(-2));
    transactions = TransactionManager.fromDataSource(database.pool());
    outbox =
        TransactionOutbox.builder()
            .transactionManager(transactions)
            .persistor(Persistor.forDialect(Dialect.POSTGRESQL_9))
            .instantiator(Instantiator.using(type -> sender))
            .serializeMdc(false)
            .attemptFrequency(RETRY_AFTER)
            .clockProvider(() -> started ? now : earlier)
            .submitter((entry, worker) -> {
              if (started) {
                threads.execute(() -> worker.accept(entry));
              }
            })
            .build();
  }

  @Override
  public void store(int first, int count) {
    transactions.inTransaction(() ->
        IntStream.range(first, first + count).forEach(n -> outbox.schedule(Sender.class).send(n)));
  }

  @Override
  public void start() {
    started = true;
    while (outbox.flush()) {
      // Each flush submits one batch.
    }
  }

  @Override
  public long order(int number) throws SQLException {
    return transactions.inTransactionReturnsThrows(transaction -> {
      Database.insertOrder(transaction.connection(), number);
      outbox.schedule(Sender.class).send(number);
      return System.nanoTime();
    });
  }

  @Override
  public String unfinished() {
    return "select count(*) from txno_outbox";
  }

  @Override
  public void close() {
    threads.close();
  }
}
