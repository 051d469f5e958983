package dev.synod.patterns.work;

import dev.synod.patterns.framework.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests with idempotency keys in one attempt of a run. This class is thread-safe.
 *
 * <p>Synod can repeat code within an attempt, as a call policy does. Each repetition has its own
 * view, which hides the requests of the other repetitions of that loop, so all of them derive the
 * same keys. Resetting shared counters would not do, because a hedged or abandoned repetition can
 * still be running.
 */
public final class KeyedRequests {

  private static final int MAX_CAUSES = 10;

  private final Shared shared;

  /** The repetitions that this view is in, the outermost first. */
  private final List<Repetition> position;

  private record Repetition(int loop, int number) {}

  /** One request of the attempt. */
  public static final class Request {
    private final List<Repetition> position;
    private final String content;
    private final int ordinal;
    private volatile boolean succeeded;

    private Request(List<Repetition> position, String content, int ordinal) {
      this.position = position;
      this.content = content;
      this.ordinal = ordinal;
    }

    /** Returns how many equal requests had succeeded before this one. */
    public int ordinal() {
      return ordinal;
    }

    /** Records that the request has succeeded, so that an equal request is no retry of it. */
    public void succeeded() {
      succeeded = true;
    }
  }

  private static final class Shared {
    final Run run;
    final @Nullable CallRecord calls;
    final TakenKeys keys = new TakenKeys();
    final RequestResults results = new RequestResults();
    final AtomicInteger loops = new AtomicInteger();
    final ReentrantLock lock = new ReentrantLock();
    final Map<String, List<Request>> requests = new TreeMap<>();
    final Map<String, Long> firstSentNanos = new ConcurrentHashMap<>();
    final AtomicInteger possiblyArrived = new AtomicInteger();
    final AtomicReference<@Nullable UnsafeRequestException> unsafe = new AtomicReference<>();

    Shared(Run run, @Nullable CallRecord calls) {
      this.run = run;
      this.calls = calls;
    }
  }

  /**
   * Begins an attempt.
   *
   * @param calls null if the run is not {@linkplain #isStored stored}
   */
  KeyedRequests(Run run, @Nullable CallRecord calls) {
    this(new Shared(run, calls), List.of());
    shared.keys.begin(this);
  }

  private KeyedRequests(Shared shared, List<Repetition> position) {
    this.shared = shared;
    this.position = position;
  }

  /**
   * Returns the attempt that a request with a key belongs to: that of the calling thread, or else
   * the one that has taken the key and passed it to this thread.
   */
  public static Optional<KeyedRequests> sending(String key) {
    Optional<KeyedRequests> own = UnitOfWork.current().requests();
    return own.filter(KeyedRequests::isStored).or(() -> TakenKeys.ownerOf(key)).or(() -> own);
  }

  /** Returns the keys that the application has asked for in this attempt. */
  public TakenKeys keys() {
    return shared.keys;
  }

  /** Returns what became of the requests of this attempt. */
  public RequestResults results() {
    return shared.results;
  }

  /** Returns whether this attempt has taken a key, or may have sent one. */
  boolean hasUsedKeys() {
    return anyMayHaveArrived() || shared.keys.hasRunKey() || !shared.keys.named().isEmpty();
  }

  /**
   * Returns whether this attempt has neither taken a key nor made a call. The answer is final,
   * because a thread that has outlived such an attempt gets no key by name.
   */
  public boolean sealIfUnused() {
    return shared.calls != null && shared.calls.isUnused() && shared.keys.sealIfUnused();
  }

  /** Returns the run of this attempt. */
  public Run run() {
    return shared.run;
  }

  /** Returns false if the run is only a loop outside any task, saga step or idempotent action. */
  public boolean isStored() {
    return shared.calls != null;
  }

  KeyedRequests inNewLoop() {
    return at(position, new Repetition(shared.loops.incrementAndGet(), 1));
  }

  KeyedRequests repeated() {
    Repetition last = position.getLast();
    return at(
        position.subList(0, position.size() - 1), new Repetition(last.loop(), last.number() + 1));
  }

  private KeyedRequests at(List<Repetition> outer, Repetition innermost) {
    return new KeyedRequests(shared, Stream.concat(outer.stream(), Stream.of(innermost)).toList());
  }

  /** Returns whether another repetition has sent this content again after it had succeeded. */
  public boolean wasSentTwiceByOtherRepetition(String content) {
    shared.lock.lock();
    try {
      return shared.requests.getOrDefault(content, List.of()).stream()
          .anyMatch(request -> request.ordinal > 0 && isOtherRepetition(request.position));
    } finally {
      shared.lock.unlock();
    }
  }

  /** Adds a request whose key derives from its content and from its ordinal. */
  public Request addByContent(String content) {
    shared.lock.lock();
    try {
      int ordinal =
          visible(content)
              .filter(earlier -> earlier.succeeded)
              .mapToInt(earlier -> earlier.ordinal + 1)
              .max()
              .orElse(0);
      return add(content, new Request(position, content, ordinal));
    } finally {
      shared.lock.unlock();
    }
  }

  /**
   * Adds a request whose key does not depend on its content.
   *
   * @param isNamed whether the application has named the request, and may therefore send the same
   *     content again after a failure
   * @param advice returns the message of the exception
   * @throws UnsafeRequestException if the key belongs to another request, in this attempt or an
   *     earlier one
   */
  public Request addByKey(String key, boolean isNamed, String content, Supplier<String> advice) {
    requireNotStopped();
    Optional<Request> added =
        run().isAmbiguous(key) ? Optional.empty() : addIfFree(key, isNamed, content);
    if (added.isEmpty()) {
      var ambiguous = stop(UnsafeRequestException.ambiguous(key, advice.get()));
      run().markAmbiguous(key);
      throw ambiguous;
    }
    return added.get();
  }

  private Optional<Request> addIfFree(String key, boolean isNamed, String content) {
    shared.lock.lock();
    try {
      boolean isTaken =
          visible(key)
              .anyMatch(
                  earlier -> !isNamed || earlier.succeeded || !earlier.content.equals(content));
      return isTaken ? Optional.empty() : Optional.of(add(key, new Request(position, content, 0)));
    } finally {
      shared.lock.unlock();
    }
  }

  private Request add(String group, Request request) {
    shared.requests.computeIfAbsent(group, absent -> new ArrayList<>()).add(request);
    return request;
  }

  private Stream<Request> visible(String group) {
    return shared.requests.getOrDefault(group, List.of()).stream()
        .filter(request -> !isOtherRepetition(request.position));
  }

  private boolean isOtherRepetition(List<Repetition> other) {
    for (int depth = 0; depth < Math.min(position.size(), other.size()); depth++) {
      if (!position.get(depth).equals(other.get(depth))) {
        return position.get(depth).loop() == other.get(depth).loop();
      }
    }
    return false;
  }

  /** Counts a request that is being sent, until the result is closed because it had no effect. */
  public Scope countAsArrived() {
    shared.possiblyArrived.incrementAndGet();
    return shared.possiblyArrived::decrementAndGet;
  }

  /** Returns whether any request of this attempt may have taken effect. */
  public boolean anyMayHaveArrived() {
    return shared.possiblyArrived.get() > 0;
  }

  /** Records that a call has ended, whose request may have taken effect. */
  public void recordArrival(String key, long sentNanos) {
    shared.firstSentNanos.putIfAbsent(key, sentNanos);
  }

  /** Returns when the first call with a key began whose request may have taken effect. */
  public Optional<Long> firstArrival(String key) {
    return Optional.ofNullable(shared.firstSentNanos.get(key));
  }

  /** Makes the attempt fail, whatever the application does next, and returns the exception. */
  public UnsafeRequestException stop(UnsafeRequestException unsafe) {
    shared.unsafe.compareAndSet(null, unsafe);
    return unsafe;
  }

  /** Throws the exception that has {@linkplain #stop stopped} the attempt, if there is one. */
  public void requireNotStopped() {
    UnsafeRequestException unsafe = shared.unsafe.get();
    if (unsafe != null) {
      throw unsafe;
    }
  }

  /** Returns what has stopped this attempt or a nested one, and otherwise the given failure. */
  public Throwable decisiveFailure(Throwable failure) {
    Throwable own = shared.unsafe.get();
    return Stream.iterate(own == null ? failure : own, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(UnsafeRequestException.class::isInstance)
        .findFirst()
        .orElse(failure);
  }
}
