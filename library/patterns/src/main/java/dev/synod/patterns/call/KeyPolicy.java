package dev.synod.patterns.call;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.Run;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnsafeRequestException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What is known about the idempotency keys of one service. This class is thread-safe. */
final class KeyPolicy {

  /** Stripe keeps a key for at least a day, and so does Synod's own server by default. */
  private static final Duration USUAL_LIFETIME = Duration.ofDays(1);

  private static final int MAX_UNANSWERED = 1_000;
  private static final System.Logger LOG = System.getLogger(Calls.class.getName());

  private final @Nullable Duration lifetime;
  private final List<Integer> resultStatuses;
  private final Consumer<Object> responseCheck;
  private final AtomicBoolean assumptionsReported = new AtomicBoolean();

  private final ReentrantLock lock = new ReentrantLock();

  /** The latest keys whose calls have had no result, for retries that Synod does not make. */
  private final SequencedSet<String> unanswered = new LinkedHashSet<>();

  private final Map<String, Running> running = new ConcurrentHashMap<>();

  /** The calls with one key that are running, and whether two of them have overlapped. */
  private record Running(int calls, boolean haveOverlapped) {}

  /**
   * Creates a policy.
   *
   * @param lifetime null for the default
   * @param responseCheck passes the response in a client's result or exception to {@link
   *     HttpCalls#requireResult}
   */
  KeyPolicy(
      @Nullable Duration lifetime, List<Integer> resultStatuses, Consumer<Object> responseCheck) {
    this.lifetime = lifetime;
    this.resultStatuses = resultStatuses;
    this.responseCheck = responseCheck;
  }

  /** Returns how long the service keeps the keys of a run, or empty if that is not checked. */
  Optional<Duration> lifetimeFor(Optional<Run> run) {
    if (lifetime != null) {
      return Optional.of(lifetime);
    }
    return run.isPresent() && (StrictMode.isEnabled() || run.get().id().isPresent())
        ? Optional.of(USUAL_LIFETIME)
        : Optional.empty();
  }

  /** Logs once what the keys of runs depend on, and no request or response can show. */
  void reportAssumptions(String service) {
    if (StrictMode.isEnabled() && !assumptionsReported.getAndSet(true)) {
      LOG.log(
          Level.INFO,
          """
          Requests to '%s' take effect once only under these conditions, which Synod cannot check:
            - The service honors each idempotency key for %s (key-lifetime).
            - A client follows no redirects, unless the interceptor sees its Idempotency-Key.
            - An attempt sends no request again after a lost response; only the call does.
            - HttpCalls.requireAvailable gets each response to a request with a key, and no other.
            - Each request has its own name in keyFor, which is the same in every attempt.
            - A compensation repeats its action's request only with the action's key.
            - No client reuses the key of an idempotent request, even after its retention.\
          """
              .formatted(
                  service,
                  UnsafeRequestException.describe(lifetime == null ? USUAL_LIFETIME : lifetime)));
    }
  }

  /** Logs a key whose client error may be about a resend, so that an operator can reconcile it. */
  void reportAmbiguousStatus(String service, String key, int status) {
    if (!StrictMode.isEnabled()) {
      LOG.log(
          Level.WARNING,
          """
          Status %d from '%s' has reached the application as a refusal, but the outcome for the \
          key %s is unknown if an attempt has sent its request twice. Send one request in each \
          attempt, and set synod.strict=true, which reports such an outcome to the caller.\
          """
              .formatted(status, service, key));
    }
  }

  boolean isResult(int status) {
    return resultStatuses.contains(status);
  }

  void checkResponseIn(Object outcome) {
    responseCheck.accept(outcome);
  }

  /** Counts a call with a key until the scope is closed. */
  Scope countAsRunning(String key) {
    running.merge(
        key, new Running(1, false), (others, one) -> new Running(others.calls() + 1, true));
    return () ->
        running.computeIfPresent(
            key, (same, all) -> all.calls() == 1 ? null : new Running(all.calls() - 1, true));
  }

  /** Returns whether a running call has overlapped another with its key, as hedged attempts do. */
  boolean hasOverlapped(String key) {
    Running all = running.get(key);
    return all != null && all.haveOverlapped();
  }

  boolean isUnanswered(String key) {
    lock.lock();
    try {
      return unanswered.contains(key);
    } finally {
      lock.unlock();
    }
  }

  void setUnanswered(String key, boolean isUnanswered) {
    lock.lock();
    try {
      unanswered.remove(key);
      if (isUnanswered && unanswered.add(key) && unanswered.size() > MAX_UNANSWERED) {
        unanswered.removeFirst();
      }
    } finally {
      lock.unlock();
    }
  }
}
