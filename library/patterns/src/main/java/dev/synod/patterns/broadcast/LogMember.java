package dev.synod.patterns.broadcast;

import dev.synod.patterns.broadcast.RequestQueue.Request;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The thread of one member, which writes the waiting messages, follows the log and delivers it.
 * Only {@link #request}, {@link #deliverTo}, {@link #close} and the timeouts run in other threads.
 */
final class LogMember<P> {
  private static final int WATCHED_POLL_PERIODS = 10;

  private final LogEntries entries;
  private final ResultCodec<P> codec;
  private final BroadcastOptions options;

  /** The snapshot of a log that this member creates. */
  private final Bytes initial;

  private final Host host;
  private final Host.Signal wake;
  private final ChangeWatch changes;
  private final Precedence precedence;
  private final TimeoutTimer timer;
  private final RequestQueue queue = new RequestQueue();
  private final AtomicReference<@Nullable Deliveries<P>> application = new AtomicReference<>();
  private final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();

  private @Nullable HeadKeeper heads;

  private @Nullable LogTail tail;
  private boolean needsSnapshot;

  private @Nullable Deliveries<P> deliveries;

  /** The requests that the current read or write will answer. */
  private List<Request> serving = List.of();

  private LogTail.@Nullable Append append;
  private long snapshotPosition;
  private long pollNanos;
  private int failures;
  private volatile @Nullable StoreException lastFailure;

  LogMember(LogEntries entries, ResultCodec<P> codec, BroadcastOptions options, Bytes initial) {
    this.initial = initial;
    this.entries = entries;
    this.codec = codec;
    this.options = options;
    host = entries.leases().host();
    wake = host.signal();
    changes = new ChangeWatch(entries, wake);
    precedence = new Precedence(entries);
    timer = new TimeoutTimer(host, queue, this::expireRequests);
  }

  /** Queues a message, or without one a request to deliver the log up to its present end. */
  CompletableFuture<Long> request(@Nullable Bytes message) {
    Request request = new Request(message, entries.leases().deadline(), new CompletableFuture<>());
    queue
        .add(request)
        .ifPresentOrElse(
            request.position()::completeExceptionally, () -> timer.setFor(request.deadline()));
    wake.raise();
    return request.position();
  }

  boolean isDelivering() {
    return application.get() != null;
  }

  /** Starts the deliveries, and returns false if they have already started. */
  boolean deliverTo(Deliveries<P> receiver) {
    boolean isFirst = application.compareAndSet(null, receiver);
    wake.raise();
    return isFirst;
  }

  /** Returns why the member has stopped, or null if it is running. */
  @Nullable RuntimeException stopReason() {
    return queue.refusal();
  }

  CompletionStage<@Nullable Void> stopped() {
    return stopped.minimalCompletionStage();
  }

  void close() {
    stop(new IllegalStateException("this member of log '%s' is closed".formatted(entries.name())));
  }

  private void stop(RuntimeException reason) {
    fail(queue.close(reason), reason);
    timer.cancel();
    wake.raise();
  }

  private static void fail(List<Request> requests, Exception reason) {
    requests.forEach(request -> request.position().completeExceptionally(reason));
  }

  private boolean isStopped() {
    return queue.refusal() != null;
  }

  void run() {
    try (changes) {
      while (!isStopped()) {
        try {
          attemptStep();
        } catch (InterruptedException ignored) {
          // Only close() and failures stop a member.
        }
      }
    } catch (Throwable failure) { // errors too: callers must not wait for a thread that is gone
      if (!isStopped()) {
        String what = "this member of log '%s' has stopped".formatted(entries.name());
        RuntimeException reason =
            failure instanceof LogLostException lost
                ? lost
                : new IllegalStateException(what + ": " + describe(failure), failure);
        stop(reason);
        stopped.completeExceptionally(reason);
        host.report(what, failure);
      }
    }
    stopped.complete(null);
  }

  private static String describe(Throwable failure) {
    return failure instanceof IllegalStateException
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }

  private void attemptStep() throws InterruptedException {
    try {
      expireRequests();
      step();
      failures = 0;
      lastFailure = null;
    } catch (StoreException failure) {
      if (failure.isClosed()) {
        throw failure;
      }
      StoreException earlier = lastFailure;
      boolean isReported = earlier != null && earlier.isTransient() == failure.isTransient();
      lastFailure = failure;
      failures++;
      if (!isReported && !failure.isTransient()) {
        host.report("log '%s' cannot use the store".formatted(entries.name()), failure);
      }
      expireRequests();
      long pause = entries.leases().options().backoff().pauseNanos(failures, host::randomLong);
      host.signal().awaitUntil(host.nanoTime() + pause);
    }
  }

  /** Each request stays queued until it has failed, because an earlier one's callback may block. */
  private void expireRequests() {
    long now = host.nanoTime();
    Request first;
    while ((first = queue.oldest().orElse(null)) != null && now - first.deadline() >= 0) {
      first.position().completeExceptionally(timeout());
      queue.remove(List.of(first));
    }
  }

  private TimeoutException timeout() {
    StoreException cause = lastFailure;
    TimeoutException timeout =
        new TimeoutException(
            "log '%s' did not confirm the request within %s%s"
                .formatted(
                    entries.name(),
                    entries.leases().options().timeout(),
                    cause == null ? "" : ": " + cause.getMessage()));
    timeout.initCause(cause);
    return timeout;
  }

  /** Reads or writes one slot, or waits until there is a reason to. */
  private void step() throws InterruptedException {
    if (heads == null) {
      heads = HeadKeeper.open(entries, codec.id(), options.createsLog() ? initial : null);
    }
    if (append == null && hasNewApplication()) {
      deliveries = application.get();
      needsSnapshot = true;
    }
    LogTail log = tail == null || needsSnapshot ? startAtSnapshot(heads) : tail;
    if (append == null) {
      saveSnapshot(heads, log);
      log.renewIfDue();
      if (!changes.takeChange(log.cursor()) && queue.isEmpty() && host.nanoTime() - pollNanos < 0) {
        wake.awaitUntil(pollNanos);
        return;
      }
      prepare(log);
    }
    handle(log, append == null ? log.read() : log.append(append));
  }

  private boolean hasNewApplication() {
    return deliveries == null && isDelivering();
  }

  private LogTail startAtSnapshot(HeadKeeper keeper) throws InterruptedException {
    LogTail log = new LogTail(entries, keeper, options.segmentWrites(), tail);
    if (deliveries != null) {
      deliveries.startAt(keeper.known());
    }
    tail = log;
    needsSnapshot = false;
    pollNanos = host.nanoTime();
    return log;
  }

  /** Takes a snapshot at the start of a segment. If that fails, the segment grows by one length. */
  private void saveSnapshot(HeadKeeper keeper, LogTail log) throws InterruptedException {
    Cursor next = log.cursor();
    boolean isDue =
        next.index() % options.segmentWrites() == 0 && next.position() > snapshotPosition;
    if (isDue && deliveries != null && deliveries.hasSnapshotFor(next)) {
      keeper.saveSnapshot(next, log.checkedWriters(), deliveries::takeSnapshot);
      snapshotPosition = next.position();
    }
  }

  /** Selects the requests for the next slot, and prepares a write if they have messages. */
  private void prepare(LogTail log) throws InterruptedException {
    expireRequests();
    serving = queue.peek(entries.limits().valueBytes() - Batch.HEADER_BYTES);
    // The application may have started its deliveries since this step began, and expects them
    // to precede the answers to its later requests.
    if (!log.hasSeenEnd() || hasNewApplication()) {
      serving = List.of();
    }
    List<Bytes> messages = new ArrayList<>();
    for (Request request : serving) {
      if (request.message() != null) {
        messages.add(request.message());
      }
    }
    if (!messages.isEmpty() && (precedence.isCatchingUp() || precedence.yieldsToAnother())) {
      serving = List.of();
    }
    append =
        serving.isEmpty() || messages.isEmpty() ? null : log.prepare(codec.version(), messages);
  }

  private void handle(LogTail log, LogTail.Slot slot) throws InterruptedException {
    LogTail.Append attempted = append;
    append = null;
    pollNanos = host.nanoTime();
    switch (slot) {
      case LogTail.Filled(Batch batch) -> {
        boolean isOwn = attempted != null && attempted.batch.id() == batch.id();
        if (deliveries != null) {
          deliveries.deliver(batch, this::isStopped);
        }
        if (isOwn) {
          answer(batch.at().position());
        } else {
          precedence.noteOtherBatch();
          claimPrecedenceIfStarved();
        }
      }
      case LogTail.Free() -> {
        if (deliveries != null) {
          deliveries.checkEnd(log.cursor());
        }
        if (attempted == null) {
          answer(log.cursor().position());
        }
      }
      case LogTail.Trimmed() -> {
        needsSnapshot = true;
        if (attempted != null && attempted.mayBeStored()) {
          fail(serving, new TimeoutException("the log was trimmed before it confirmed the write"));
          queue.remove(serving);
        }
      }
    }
  }

  private void claimPrecedenceIfStarved() throws InterruptedException {
    Request oldest = queue.oldest().orElse(null);
    if (oldest != null) {
      precedence.claimIfStarved(oldest.deadline() - entries.leases().options().timeout().toNanos());
    }
  }

  /** Answers the current requests at the end of the log, and schedules the next poll. */
  private void answer(long firstPosition) throws InterruptedException {
    long next = firstPosition;
    for (Request request : serving) {
      request.position().complete(request.message() == null ? next - 1 : next++);
    }
    // Until here, the timer can still fail a request for which an earlier one's callback waits.
    queue.remove(serving);
    precedence.noteEnd();
    if (!serving.isEmpty()) {
      precedence.served();
    }
    long period = options.pollPeriod().toNanos();
    pollNanos = host.nanoTime() + (changes.subscribe() ? WATCHED_POLL_PERIODS * period : period);
  }
}
