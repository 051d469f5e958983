package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.OrderedScan;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A background task that takes over the sagas of crashed processes. It runs until it or its store
 * is closed, and retries after any other failure.
 */
public final class SagaRecovery implements AutoCloseable {

  /** The maximum number of sagas that run concurrently, not counting those that hang. */
  private static final int AT_ONCE = 32;

  /** A saga that takes longer counts as hanging, and no longer delays the others. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Duration LOOK = Duration.ofMinutes(1);
  private static final Duration REMINDER = Duration.ofDays(1);

  /** The first reminder comes sooner, since a process may not live for a whole day. */
  private static final Duration FIRST_REMINDER = Duration.ofHours(1);

  private static final Backoff AFTER_FAILURE =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final Leases leases;
  private final SagaRunner<?> sagas;
  private final OrderedScan scan;
  private final Host.Signal wake;
  private final Deque<Running> atWork = new ArrayDeque<>();
  private final List<Host.Task> hanging = new ArrayList<>();

  /** The sagas that this process cannot continue and has already reported, with the reasons. */
  private final Map<String, String> told = new TreeMap<>();

  private long nextReminder;
  private boolean reminded;
  private volatile boolean closed;

  /**
   * A running saga.
   *
   * @param patience the instant from which it counts as hanging
   */
  private record Running(Host.Task task, long patience) {}

  /**
   * Creates a recovery for the sagas of one definition.
   *
   * @throws IllegalStateException if the store has no ordered scan
   */
  SagaRecovery(Leases leases, SagaRunner<?> sagas) {
    this.leases = leases;
    this.sagas = sagas;
    this.scan =
        leases
            .store()
            .orderedScan()
            .orElseThrow(() ->
                new IllegalStateException(
                    "saga recovery requires a store that supports expiry scans"));
    this.wake = leases.host().signal();
    this.nextReminder = leases.deadlineIn(FIRST_REMINDER);
  }

  /** Runs one pass and waits for its sagas to end, like {@link Sagas#recover}. */
  int run() throws InterruptedException {
    Map<String, String> unreadable = new TreeMap<>();
    int taken = pass(unreadable);
    atWork.forEach(saga -> hanging.add(saga.task()));
    for (Host.Task saga : hanging) {
      boolean ended;
      do {
        ended = saga.joinUntil(leases.deadlineIn(LOOK));
      } while (!ended);
    }
    if (!unreadable.isEmpty()) {
      throw new IllegalArgumentException(
          "unreadable sagas: %d; first error: %s"
              .formatted(unreadable.size(), unreadable.values().iterator().next()));
    }
    return taken;
  }

  /**
   * Takes over the sagas whose leases have ended. Returns their number; some may still be running.
   */
  private int pass(Map<String, String> unreadable) throws InterruptedException {
    int most = leases.store().capabilities().limits().rows();
    leases.cleanUp();
    int taken = 0;
    boolean progressed;
    List<Entry> due;
    do {
      due = scan.due(sagas.prefix(), most);
      List<Entry> open = new ArrayList<>(due);
      open.removeIf(this::forget);
      int now = takeOver(open, unreadable);
      taken += now;
      progressed = now > 0 || open.size() < due.size();
    } while (due.size() == most && progressed);
    return due.size() == most ? taken + takeOverHidden(most, unreadable) : taken;
  }

  private boolean forget(Entry entry) {
    try {
      return sagas.forget(entry);
    } catch (IllegalStateException unreadable) {
      return false;
    }
  }

  /**
   * Scans all sagas by key. This is needed when sagas that this process cannot continue fill the
   * page of due entries and hide the others.
   */
  private int takeOverHidden(int most, Map<String, String> unreadable) throws InterruptedException {
    int taken = 0;
    String after = "";
    List<Entry> page;
    do {
      page = scan.byKey(sagas.prefix(), after, most);
      taken += takeOver(page, unreadable);
      after = page.isEmpty() ? after : page.getLast().key();
    } while (page.size() == most);
    return taken;
  }

  private int takeOver(List<Entry> due, Map<String, String> unreadable)
      throws InterruptedException {
    int taken = 0;
    for (Entry entry : due) {
      awaitPlace();
      Optional<Host.Task> task = takeOver(entry, unreadable);
      if (task.isPresent()) {
        taken++;
        atWork.add(new Running(task.get(), leases.deadlineIn(PATIENCE)));
      }
    }
    return taken;
  }

  /**
   * If the limit of running sagas is reached, waits until the oldest one ends or counts as hanging.
   */
  private void awaitPlace() throws InterruptedException {
    if (atWork.size() == AT_ONCE) {
      Running oldest = atWork.remove();
      if (!oldest.task().joinUntil(oldest.patience())) {
        hanging.add(oldest.task());
      }
    }
  }

  private Optional<Host.Task> takeOver(Entry entry, Map<String, String> unreadable)
      throws InterruptedException {
    try {
      Optional<? extends SagaRun<?>> run = sagas.takeOver(entry);
      if (run.isEmpty() && !entry.held() && !entry.released()) {
        SagaCases.progress(entry)
            .filter(progress -> progress.phase().isUnderWay())
            .flatMap(sagas.definitions()::reservation)
            .ifPresent(reason -> tell(entry, reason));
      }
      return run.map(SagaRun::start);
    } catch (StoreException failure) {
      throw failure;
    } catch (RuntimeException broken) {
      String reason = String.valueOf(broken.getMessage());
      unreadable.put(entry.key(), reason);
      tell(entry, reason);
      return Optional.empty();
    }
  }

  /** Reports a saga that this process cannot continue, once a day. */
  private void tell(Entry entry, String reason) {
    if (!reason.equals(told.put(entry.key(), reason))) {
      leases
          .observer()
          .happened(new TransactionEvent.SagaUnreadable(sagas.name(), entry.key(), reason));
    }
  }

  /** Runs a pass after each pause. */
  void keep(Duration pause) {
    if (sagas.queue().flatMap(SagaQueue::manual).isPresent()) {
      return; // A test that advances time must not take over the sagas of other processes.
    }
    int failures = 0;
    try {
      while (!closed) {
        long next = leases.deadlineIn(pause);
        try {
          pass(new TreeMap<>());
          failures = 0;
          remind();
          countStranded(pause);
        } catch (RuntimeException | Error failure) { // any cause may be fixed later
          if (failure instanceof StoreException store && store.isClosed()) {
            return;
          }
          next += AFTER_FAILURE.pauseNanos(++failures, leases.host()::randomLong);
          leases.host().report("recovery of saga '" + sagas.name() + "' failed", failure);
        }
        hanging.clear();
        sagas.stuck.reportSlow();
        SimulationHook.awaitPoll(
            wake, SimulationHook.Polled.ENTRIES, next, () -> leases.deadlineIn(untilFirstExpiry()));
      }
    } catch (InterruptedException ended) {
      // Only a shutdown of the process interrupts this thread.
    }
  }

  /** Returns the time until the lease of a saga ends, or zero if that is unknown. */
  private Duration untilFirstExpiry() {
    int most = leases.store().capabilities().limits().rows();
    try {
      List<Entry> all = scan.byKey(sagas.prefix(), "", most);
      return all.size() == most
          ? Duration.ZERO
          : all.stream()
              .filter(entry -> !entry.released())
              .map(Entry::leaseLeft)
              .min(Comparator.naturalOrder())
              .orElse(REMINDER);
    } catch (StoreException unavailable) {
      return Duration.ZERO;
    }
  }

  /** Continues the census for at most one pause, and rests three times as long as it works. */
  private void countStranded(Duration pause) throws InterruptedException {
    long until = leases.deadlineIn(pause);
    long began = leases.host().nanoTime();
    while (!closed && sagas.census.advance()) {
      long now = leases.host().nanoTime();
      long rested = now + 3 * (now - began);
      if (rested - until >= 0) {
        return;
      }
      leases.host().signal().awaitUntil(rested);
      began = leases.host().nanoTime();
    }
  }

  /** Tells the observer once a day of all sagas that still wait for an operator. */
  private void remind() {
    if (leases.host().nanoTime() - nextReminder < 0) {
      return;
    }
    for (SagaOperator.Case parked : new SagaOperator(leases, sagas.options()).parked()) {
      if (parked.key().startsWith(sagas.prefix())) {
        leases.observer().happened(new TransactionEvent.SagaParked(sagas.name(), parked.step()));
      }
    }
    if (reminded) {
      told.clear();
    }
    reminded = true;
    nextReminder = leases.deadlineIn(REMINDER);
  }

  /** Stops recovery. Sagas that have already been taken over continue to run. */
  @Override
  public void close() {
    closed = true;
    wake.raise();
  }
}
