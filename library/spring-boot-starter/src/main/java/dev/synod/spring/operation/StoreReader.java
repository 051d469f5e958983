package dev.synod.spring.operation;

import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.Reconciliation;
import dev.synod.patterns.idempotency.RequestDescription;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.KeyScan;
import dev.synod.spring.operation.Overview.Holding;
import dev.synod.spring.operation.Overview.OpenRequest;
import dev.synod.spring.store.HeldLocks;
import dev.synod.spring.store.StoreDescription;
import dev.synod.spring.task.QueuesInUse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what an operator wants to know from the store. */
final class StoreReader {

  private static final String JOB = "job/";
  private static final String LOCK = "lock/";
  private static final String ELECTION = "election/";
  private static final String ANOTHER = "another instance";
  private static final int MAX_WAITING = 100;
  private static final int MAX_SCANNED = 200_000;

  private final CoordinationStore store;
  private final HeldLocks held;
  private final QueuesInUse queues;
  private final int most;
  private final Reconciliation requests;
  private final SagaOperator sagas;

  /**
   * Creates a reader.
   *
   * @param held the locks of this instance
   */
  StoreReader(Leases leases, SagaOptions options, HeldLocks held, QueuesInUse queues) {
    this.store = leases.store();
    this.held = held;
    this.queues = queues;
    this.most = Math.min(500, store.capabilities().limits().rows());
    this.requests = new Reconciliation(leases, IdempotencyOptions.DEFAULT);
    this.sagas = new SagaOperator(leases, options);
  }

  Reconciliation requests() {
    return requests;
  }

  SagaOperator sagas() {
    return queues.get().map(sagas::withQueues).orElse(sagas);
  }

  Search search(String id) throws InterruptedException {
    return Search.run(id, queues, store, sagas);
  }

  String description() {
    return new StoreDescription(store).toString();
  }

  /** Whether the store can list its entries. */
  boolean canList() {
    return store.keyScan().isPresent();
  }

  StoreReading read() {
    List<Holding> locks = new ArrayList<>();
    List<Holding> leaders = new ArrayList<>();
    List<Holding> jobs = new ArrayList<>();
    boolean allLocks = holdings(LOCK, locks);
    boolean allJobs = holdings(JOB, jobs);
    boolean allLeaders = holdings(ELECTION, leaders);
    Reconciliation.Summary unresolved = requests.summarize("", most);
    Reconciliation.Page open = unresolved.page();
    SagaListing unfinished =
        SagaListing.read(sagas, new SagaListing.Limits(most, MAX_WAITING, MAX_SCANNED));
    boolean hasAllCases = open.next().isEmpty() && unfinished.isComplete();
    Overview overview =
        new Overview(
            description(),
            "",
            locks.stream().map(lock -> withRunner(lock, jobs)).toList(),
            jobs,
            leaders,
            open.cases().stream().map(each -> request(each, unresolved)).toList(),
            unfinished.active(),
            Stream.concat(open.unreadable().stream(), unfinished.unreadable().stream()).toList(),
            allLocks && allJobs && allLeaders && hasAllCases);
    List<StrandedSagas> stranded = new ArrayList<>(sagas.stranded());
    stranded.addAll(unfinished.undefined(this::isDefined));
    return new StoreReading(overview, unfinished.waiting(), stranded, hasAllCases);
  }

  /** A producer has no handler, and sagas with a handler need not be a bean. */
  private boolean isDefined(String saga) {
    return queues.get().filter(all -> all.handled().contains(SagaNames.PREFIX + saga)).isPresent()
        || queues.beans().getBeanProvider(Sagas.class).stream()
            .anyMatch(each -> each.name().equals(saga));
  }

  private static OpenRequest request(Reconciliation.Case open, Reconciliation.Summary all) {
    RequestDescription request = all.descriptions().get(open.storeKey());
    if (request == null) {
      return new OpenRequest(open.storeKey(), text(open.token()), open.reason());
    }
    return new OpenRequest(
        open.storeKey(),
        text(open.token()),
        open.reason(),
        request.scope().operation(),
        request.started().map(Instant::toString).orElse(""),
        request.key().value(),
        request.scope().tenant(),
        request.user());
  }

  /** Adds the held entries with a prefix; returns false if there are more than fit. */
  private boolean holdings(String prefix, List<Holding> found) {
    KeyScan scan = store.keyScan().orElseThrow();
    Optional<String> rest =
        scan.select(prefix, "", most, entry -> entry.held() && found.add(holding(prefix, entry)));
    return rest.isEmpty();
  }

  /**
   * A job's lock does not name its instance, so this takes the name from the entry of the job's
   * run.
   */
  private static Holding withRunner(Holding lock, List<Holding> jobs) {
    return jobs.stream()
        .filter(job -> lock.name().equals(JOB + job.name()) && lock.holder().equals(ANOTHER))
        .findFirst()
        .map(job -> new Holding(lock.name(), lock.token(), job.holder(), lock.endsInMillis()))
        .orElse(lock);
  }

  private Holding holding(String prefix, Entry entry) {
    String stored = entry.value().toUtf8();
    return new Holding(
        entry.key().substring(prefix.length()),
        text(entry.revision()),
        held.thread(entry.key(), entry.revision())
            .map(thread -> "this instance, " + thread)
            .orElse(stored.isEmpty() ? ANOTHER : stored),
        entry.leaseLeft().toMillis());
  }

  /** Tokens are sent as text, since they may exceed the exact integers of JavaScript. */
  private static String text(long token) {
    return Long.toString(token);
  }
}
