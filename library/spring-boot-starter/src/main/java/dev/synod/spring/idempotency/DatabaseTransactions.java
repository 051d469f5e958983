package dev.synod.spring.idempotency;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.spring.transaction.ThreadTransaction;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * Runs the calls of one method in transactions of the application's database.
 *
 * <p>A transaction that begins here is run again in two cases. A service may ask for a higher
 * isolation level, which is then remembered for the method. And a serialization failure may be due
 * to the record's own statements, so the application must not have to handle it.
 */
final class DatabaseTransactions implements RecordTransactions.Boundary {

  private static final int MOST_ATTEMPTS = 10;

  private final DeclaredTransaction declared;
  private final Idempotency idempotency;
  private final Host host;
  private final AtomicInteger level;

  /**
   * Creates the boundary.
   *
   * @param idempotency over the store in that database
   */
  DatabaseTransactions(DeclaredTransaction declared, Idempotency idempotency, Host host) {
    this.host = host;
    this.declared = declared;
    this.idempotency = idempotency;
    this.level = new AtomicInteger(declared.definition().getIsolationLevel());
  }

  @Override
  public <T> T run(RecordTransactions.Work<T> work) throws Exception {
    Scope outside = ThreadTransaction.leaveIfEnded("@Idempotent");
    try (outside) {
      return runWithRetries(work);
    }
  }

  private <T> T runWithRetries(RecordTransactions.Work<T> work) throws Exception {
    UnitOfWork unit = UnitOfWork.current().inNewLoop();
    for (int number = 1; ; number++, unit = unit.repeated()) {
      DefaultTransactionDefinition definition =
          new DefaultTransactionDefinition(declared.definition());
      definition.setIsolationLevel(level.get());
      DatabaseAttempt attempt = new DatabaseAttempt(declared, definition, number < MOST_ATTEMPTS);
      Scope entered = unit.enter();
      try (entered) {
        return attempt.run(idempotency, work);
      } catch (Exception failure) {
        attempt.missingLevel().ifPresent(missing -> level.accumulateAndGet(missing, Math::max));
        if (!attempt.fail(failure)) {
          throw failure;
        }
      }
      long backoff = TimeUnit.MILLISECONDS.toNanos(1L << (number - 1));
      host.signal().awaitUntil(host.nanoTime() + Math.floorMod(host.randomLong(), backoff));
    }
  }
}
