package dev.synod.bench.tasks;

import java.util.stream.IntStream;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.JobActivator;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;
import org.jobrunr.utils.mapper.jackson3.Jackson3JsonMapper;

/**
 * The open-source edition of JobRunr at its shortest poll interval, without the dashboard. It
 * cannot join a transaction, so the job is enqueued after the order has committed.
 */
public final class JobRunrPeer implements Contender {
  private final Database database;
  private final JobRequestScheduler scheduler;

  /** The payload. A job request avoids the analysis of a lambda's bytecode. */
  public record Mail(int number) implements JobRequest {
    @Override
    public Class<Sender> getJobRequestHandler() {
      return Sender.class;
    }
  }

  /** The handler. */
  public static final class Sender implements JobRequestHandler<Mail> {
    private final Ledger ledger;

    private Sender(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    public void run(Mail mail) {
      ledger.ran(mail.number());
    }
  }

  JobRunrPeer(Database database, Ledger ledger) {
    this.database = database;
    Sender sender = new Sender(ledger);
    JobActivator activator =
        new JobActivator() {
          @Override
          public <T> T activateJob(Class<T> type) {
            return type.cast(sender);
          }
        };
    BackgroundJobServerConfiguration server =
        BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
            .andWorkerCount(THREADS)
            .andPollIntervalInSeconds(5);
    scheduler =
        JobRunr.configure()
            .useJsonMapper(new Jackson3JsonMapper())
            .useJobActivator(activator)
            .useStorageProvider(new PostgresStorageProvider(database.pool()))
            .useBackgroundJobServer(server, false)
            .initialize()
            .getJobRequestScheduler();
  }

  @Override
  public void store(int first, int count) {
    scheduler.enqueue(IntStream.range(first, first + count).mapToObj(Mail::new));
  }

  @Override
  public void start() {
    JobRunr.getBackgroundJobServer().start();
  }

  @Override
  public long order(int number) throws Exception {
    database.transaction(connection -> Database.insertOrder(connection, number));
    long commit = System.nanoTime();
    scheduler.enqueue(new Mail(number));
    return commit;
  }

  @Override
  public void skipPollInterval() {
    JobRunr.getBackgroundJobServer().getJobSteward().notifyThreadIdle();
  }

  @Override
  public String unfinished() {
    return "select count(*) from jobrunr_jobs where state <> 'SUCCEEDED'";
  }

  @Override
  public void close() {
    JobRunr.destroy();
  }
}
