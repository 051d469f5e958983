package dev.synod.patterns.saga;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.framework.FrameworkTransactions;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.lease.ChangeSignal;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnitOfWork;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs the sagas of one definition and recovers sagas whose processes have crashed. See the package
 * documentation for guarantees. This class is thread-safe.
 *
 * @param <T> the type of the sagas' data
 */
public final class Sagas<T> {

  private final Leases leases;
  private final Definitions<T> definitions;
  private final SagaRunner<T> runner;
  private final SignalSender sender;
  private final SagaOutcomes<T> outcomes;
  private final boolean producer;

  /**
   * Creates an instance with the default options.
   *
   * @throws IllegalArgumentException if the store can lose acknowledged writes, or the saga waits
   */
  public static <T> Sagas<T> over(CoordinationStore store, Saga<T> saga) {
    return new Sagas<>(Leases.over(store), SagaOptions.DEFAULT, saga, List.of());
  }

  /**
   * Creates an instance that can also start sagas in the background, and run sagas that wait. While
   * the queues are running, it handles the queue {@code saga/NAME} and recovers sagas whose
   * processes have crashed. Stopping the queues waits for running sagas.
   *
   * @throws IllegalArgumentException if the store can lose acknowledged writes, or does not support
   *     the expiry scans that recovery requires
   */
  public static <T> Sagas<T> over(CoordinationStore store, TaskQueues queues, Saga<T> saga) {
    return new Sagas<>(Leases.over(store), SagaOptions.DEFAULT, queues, saga, List.of());
  }

  /**
   * Creates an instance that only starts, signals and looks up sagas, which other processes run. It
   * never calls the functions of the definition, whose steps must have the same names and kinds as
   * in those processes.
   */
  public static <T> Sagas<T> producer(CoordinationStore store, TaskQueues queues, Saga<T> saga) {
    return producer(Leases.over(store), SagaOptions.DEFAULT, queues, saga);
  }

  /** Like {@link #producer(CoordinationStore, TaskQueues, Saga)}, with the given options. */
  public static <T> Sagas<T> producer(
      Leases leases, SagaOptions options, TaskQueues queues, Saga<T> saga) {
    Sagas<T> sagas = new Sagas<>(leases, options, Definitions.of(saga, List.of()), true);
    sagas.runner.use(new SagaQueue(queues, saga.name()));
    return sagas;
  }

  /**
   * Creates an instance with the given options.
   *
   * @param saga the definition to use for new sagas
   * @param earlier earlier definitions with the same name, used to finish the sagas that started
   *     with them
   * @throws IllegalArgumentException if the store can lose acknowledged writes and the options do
   *     not allow that, the options exceed the store's limits, a definition has no steps, the
   *     definitions have different names, or one of them waits
   */
  public Sagas(Leases leases, SagaOptions options, Saga<T> saga, List<Saga<T>> earlier) {
    this(leases, options, Definitions.of(saga, earlier), false);
    if (needsQueues() && !FrameworkTransactions.INSTALLED.providesTaskQueues()) {
      throw new IllegalArgumentException(noQueues("has a step that waits"));
    }
  }

  /**
   * Creates an instance with task queues and the given options.
   *
   * @see #over(CoordinationStore, TaskQueues, Saga)
   * @see #Sagas(Leases, SagaOptions, Saga, List)
   */
  public Sagas(
      Leases leases, SagaOptions options, TaskQueues queues, Saga<T> saga, List<Saga<T>> earlier) {
    this(leases, options, Definitions.of(saga, earlier), false);
    if (leases.store().orderedScan().isEmpty()) {
      throw new IllegalArgumentException(
          "saga '%s' could not be recovered after a crash, because its store has no expiry scans"
              .formatted(name()));
    }
    useQueues(queues);
    queues.accompany(new SagaSupervision(runner));
  }

  private Sagas(Leases leases, SagaOptions options, Definitions<T> definitions, boolean producer) {
    this.leases = leases;
    this.definitions = definitions;
    this.runner = new SagaRunner<>(leases, options, definitions);
    this.sender = new SignalSender(runner);
    this.outcomes = new SagaOutcomes<>(runner, producer);
    this.producer = producer;
  }

  /** Gives queues to an instance that has none. The framework that calls this runs recovery. */
  @Internal
  public void useQueues(TaskQueues queues) {
    if (runner.queue().isEmpty()) {
      SagaQueue queue = new SagaQueue(queues, name());
      SagaWorker<T> worker = new SagaWorker<>(runner, queue);
      queue.joinTest(runner);
      runner.use(queue);
      queue.tasks().handle(worker.options(), worker);
    }
  }

  /** Returns whether a definition has a step that waits. */
  @Internal
  public boolean needsQueues() {
    return definitions.anyWait();
  }

  /** Returns whether this instance was created by {@link #producer}. */
  @Internal
  public boolean isProducer() {
    return producer;
  }

  private String noQueues(String why) {
    return ("saga '%s' %s, which requires task queues; use Sagas.over(store, queues, saga),"
            + " or declare the instance as a Spring bean")
        .formatted(name(), why);
  }

  private SagaQueue queue(String why) {
    return runner.queue().orElseThrow(() -> new IllegalStateException(noQueues(why)));
  }

  private SagaRunner<T> worker() {
    if (producer) {
      throw new IllegalStateException("a producer cannot run saga '%s'".formatted(name()));
    }
    if (needsQueues()) {
      queue("has a step that waits");
    }
    return runner;
  }

  /**
   * Runs a saga until it is completed, compensated, parked or waiting. This takes one round trip to
   * start the saga and one per step.
   *
   * <p>If a saga with this ID is still retained, it is not restarted, and its outcome is returned.
   * If its process has crashed, this process takes over.
   *
   * <p>The deadline of a request, or of {@code Deadlines.limitCalls}, bounds the calls of the steps
   * up to the first attempt of the pivot. It never applies to compensations or to later steps. When
   * the time is over or too short for such a step, the saga continues in a background thread, and
   * this method returns {@link SagaOutcome.UnderWay} at the deadline.
   *
   * @param id the saga's ID; the key {@code saga/NAME/ID} must be within the store's limits
   * @throws IllegalArgumentException if the ID or the data exceeds the store's limits
   * @throws InterruptedException if the thread is interrupted; a saga that has started continues in
   *     the background, and {@link #await} returns its outcome
   * @throws StoreException if the store does not respond; no step has run
   * @throws IllegalStateException if called inside a read-write Spring transaction, whose rollback
   *     could not undo the saga; no step has run
   */
  public SagaOutcome<T> run(String id, T data) throws InterruptedException {
    Scope outside = FrameworkTransactions.INSTALLED.leave("Sagas.run");
    UnitOfWork.current().recordWrite();
    runner.running.incrementAndGet();
    try (outside) {
      return runOrJoin(id, data);
    } finally {
      runner.running.decrementAndGet();
    }
  }

  private SagaOutcome<T> runOrJoin(String id, T data) throws InterruptedException {
    var first = new Definitions.Resolved<>(definitions.newest(), beginning(id, data), data);
    SagaRunner.Reuse reuse =
        () ->
            runner
                .leftover(id, Duration.ZERO)
                .ifPresent(reason -> {
                  throw new IllegalStateException(reason);
                });
    return switch (worker().begin(id, first, reuse)) {
      case SagaRunner.Begun<T>(SagaRun<T> run) -> run.run();
      case SagaRunner.Existing<T>(Entry entry) -> {
        Optional<SagaRun<T>> takenOver = runner.takeOver(entry);
        yield takenOver.isPresent() ? takenOver.get().run() : outcomes.of(entry);
      }
    };
  }

  private Progress beginning(String id, T data) {
    Progress begin = Progress.begin(definitions.newest(), data);
    runner.checkId(id);
    begin.check(runner.limits());
    return begin
        .with(StoredRun.NONE.identifiedBy(StrictMode.newRunId(leases.host())))
        .in(DiagnosticContext.INSTALLED.capture(name()));
  }

  /**
   * Starts a saga in the background if the current Spring transaction commits, or immediately if
   * there is none. See {@link #start(Connection, String, Object)}.
   */
  public boolean start(String id, T data) {
    return start(queue("is started in the background").tasks(), id, data);
  }

  /**
   * Starts a saga in the background if the connection's transaction commits. This takes one round
   * trip on that connection. While a saga with this ID is retained, no second one begins.
   *
   * @return false if a start with this ID is already stored
   * @throws IllegalArgumentException if the ID or the data exceeds the store's limits
   * @throws IllegalStateException if this instance has no task queues
   */
  public boolean start(Connection connection, String id, T data) {
    return start(queue("is started in the background").tasks().in(connection), id, data);
  }

  private boolean start(Tasks<SagaMessage> transaction, String id, T data) {
    Progress begin = beginning(id, data);
    definitions.resolve(begin); // A worker must be able to read the data.
    return SagaQueue.start(transaction, new SagaMessage.Start(id, begin.encode()));
  }

  /**
   * Sends a signal in the current Spring transaction, or immediately if there is none. See {@link
   * #signal(Connection, String, String, Record)}.
   */
  public SignalResult signal(String id, String name, Record payload) {
    return signal(queue("is sent a signal").tasks(), id, name, payload);
  }

  /**
   * Sends a signal to a saga if the connection's transaction commits. The signal is kept until the
   * saga waits for it, and may precede the start. This takes one round trip on that connection, or
   * two if the signal is not accepted, and one more if the wait's deadline is less than five
   * minutes away or has passed. It also reads the saga's entry, for at most a second.
   *
   * @throws IllegalArgumentException if no definition awaits a signal with this name and payload
   *     type
   */
  public SignalResult signal(Connection connection, String id, String name, Record payload) {
    return signal(queue("is sent a signal").tasks().in(connection), id, name, payload);
  }

  private SignalResult signal(Tasks<SagaMessage> tasks, String id, String name, Record payload) {
    runner.checkId(id);
    return sender.send(tasks, definitions.signal(name, payload).message(id, payload));
  }

  /**
   * Cancels a saga that has not reached its pivot, whether it is queued, running, waiting or
   * parked. The decision is stored when this method returns. The compensations run in the
   * background, and can overtake a running action; {@link #await} returns the outcome. It is safe
   * to repeat a call.
   *
   * @throws StoreException if the store does not respond; the saga may have been canceled
   * @throws IllegalStateException if called inside a read-write Spring transaction, whose rollback
   *     could not undo the cancellation; nothing is changed
   */
  public CancelResult cancel(String id) throws InterruptedException {
    runner.checkId(id);
    Scope outside = FrameworkTransactions.INSTALLED.leave("Sagas.cancel");
    UnitOfWork.current().recordWrite();
    try (outside) {
      return new SagaCancellation(runner, id, !producer).run();
    }
  }

  /** Returns the number of sagas running in this process, which a graceful shutdown can poll. */
  public int running() {
    return runner.running.get();
  }

  /**
   * Returns the unfinished sagas that this process cannot continue, as {@linkplain #recoverEvery
   * periodic recovery} last counted them. This method does not access the store.
   *
   * @return one element for each cause, or an empty optional if the first count is not complete and
   *     has found nothing so far
   */
  public Optional<List<StrandedSagas>> stranded() {
    return runner.census.result();
  }

  /** Returns whether two instances use the same name and store for unrelated definitions. */
  @Internal
  public boolean conflictsWith(Sagas<?> other) {
    return leases.store().equals(other.leases.store())
        && definitions.conflictWith(other.definitions);
  }

  /** Returns the name of the saga. */
  public String name() {
    return definitions.newest().name();
  }

  /** Returns the names of the steps whose actions this process runs. */
  @Internal
  public List<String> actionNames() {
    return definitions.newest().steps().stream()
        .filter(step -> !producer && !(step instanceof Step.Pause))
        .flatMap(step -> step.names().stream())
        .toList();
  }

  /**
   * Looks up the outcome of a saga, in one round trip if the saga has begun. A producer needs a
   * second one to learn whether a waiting saga is {@linkplain StrandedSagas stranded}.
   *
   * @return the outcome, or empty if there is no saga with this ID or its retention has expired
   */
  public Optional<SagaOutcome<T>> find(String id) throws InterruptedException {
    return look(id, false);
  }

  private Optional<SagaOutcome<T>> look(String id, boolean takeOver) throws InterruptedException {
    Optional<Entry> entry = runner.read(id);
    Optional<StoredTask> start =
        entry.isEmpty() ? runner.queue().flatMap(queue -> queue.findStart(id)) : Optional.empty();
    if (start.isPresent()) {
      entry = runner.read(id); // The saga may have begun since the first read.
    }
    if (entry.isEmpty()) {
      return start.flatMap(outcomes::of);
    }
    if (takeOver) {
      worker().takeOver(entry.get()).ifPresent(SagaRun::start);
    }
    return entry.map(outcomes::of);
  }

  /**
   * Waits until a saga finishes or is parked, typically after {@link #run} has returned {@link
   * SagaOutcome.UnderWay}. If the saga's process has crashed, this process takes over.
   *
   * @param atMost the maximum time to wait, after which {@link SagaOutcome.UnderWay} is returned;
   *     the deadline of a request can shorten it
   * @return the outcome, or empty if the saga was never started or its retention has expired
   * @throws StoreException if the store does not respond
   */
  public Optional<SagaOutcome<T>> await(String id, Duration atMost) throws InterruptedException {
    long deadline = leases.deadlineIn(UnitOfWork.current().limitWait(atMost));
    try (ChangeSignal changes = ChangeSignal.of(leases, runner.key(id))) {
      for (int looks = 1; ; looks++) {
        Optional<SagaOutcome<T>> outcome = look(id, !producer);
        long now = leases.host().nanoTime();
        if (!(outcome.orElse(null) instanceof SagaOutcome.UnderWay) || now - deadline >= 0) {
          return outcome;
        }
        long next = now + runner.options().backoff().pauseNanos(looks, leases.host()::randomLong);
        changes.awaitUntil(next - deadline < 0 ? next : deadline);
      }
    }
  }

  /**
   * Takes over all sagas whose processes have crashed and runs them to completion. Call this method
   * periodically from at least one process, or use {@link #recoverEvery}. It also deletes store
   * entries whose retention has expired, including those of other patterns.
   *
   * @return the number of sagas taken over
   * @throws IllegalStateException if the store does not support expiry scans; call {@link #run}
   *     with known IDs instead
   * @throws IllegalArgumentException if a saga cannot be read or migrated; thrown after the other
   *     sagas have finished
   * @throws InterruptedException if the thread is interrupted; sagas already taken over continue in
   *     the background
   * @throws StoreException if the store does not respond
   */
  public int recover() throws InterruptedException {
    return new SagaRecovery(leases, worker()).run();
  }

  /**
   * Starts periodic recovery in the background, until the recovery or the store is closed. The
   * first pass runs immediately. A failed pass is reported and retried with backoff. Sagas that are
   * unreadable or have no matching definition are skipped and reported once a day.
   *
   * @return a handle that stops recovery when closed; sagas already taken over continue to run
   * @throws IllegalStateException if the store does not support expiry scans; see {@link #recover}
   */
  public SagaRecovery recoverEvery(Duration pause) {
    return worker().recoverEvery(pause);
  }
}
