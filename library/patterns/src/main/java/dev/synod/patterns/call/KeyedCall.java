package dev.synod.patterns.call;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.KeyDigest;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.RequestResults;
import dev.synod.patterns.work.RequestResults.Reading;
import dev.synod.patterns.work.RequestResults.Request;
import dev.synod.patterns.work.RequestResults.Result;
import dev.synod.patterns.work.Run;
import dev.synod.patterns.work.Run.EarlierAttempts;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.patterns.work.UnsafeRequestException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call with an idempotency key. Once a request with that key may have arrived, only the
 * request's own result ends the doubt about its outcome.
 *
 * <p>Most client errors are no such result. The IETF draft uses 409 while the first request is
 * running, and 422 for another body. Stripe uses 409 and 400 for these, and checks credentials and
 * most parameters before it looks up the key. Adyen uses 409 or 422 for a running request. A
 * gateway can send 403 or 404 by itself.
 */
final class KeyedCall {

  /** Marks a stored response, at Stripe and in {@code IdempotentHttp}. */
  private static final String REPLAYED = "Idempotent-Replayed";

  /** The client errors that ask for the same request again, later or with other credentials. */
  private static final List<Integer> ASKING_FOR_RESEND = List.of(401, 407, 408, 421, 425, 429);

  private static final int CONFLICT = 409;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  private static final ThreadLocal<@Nullable Transmission> CURRENT = new ThreadLocal<>();

  private final Policy policy;
  private final KeyPolicy keys;
  private final String key;
  private final String target;
  private final Optional<KeyedRequests> requests;
  private final Optional<Run> run;
  private final long beganNanos;
  private final Optional<Long> earlierCall;
  private final boolean wasUnanswered;
  private final boolean isInherited;

  /** The attempts of this call that may have taken effect, including the running ones. */
  private final AtomicInteger arrivals = new AtomicInteger();

  private volatile @Nullable Transmission lastTransmission;
  private volatile boolean answered;
  private volatile boolean isAmbiguityReported;

  /**
   * The final status that an {@code IOException} has followed, or 0. The exception reports either
   * that status or the loss of a resent request, and only the first case repeats the status.
   */
  private volatile int statusBeforeException;

  /** The attempt of a call that wraps this one, as a call policy wraps an interceptor. */
  private final @Nullable Transmission enclosing = CURRENT.get();

  /** What is known about the latest request of an attempt. */
  private enum Outcome {
    /** Synod has seen no response, so the request may have taken effect. */
    UNSEEN,
    /** No connection was made. */
    NOT_SENT,
    /** The request has had no effect, and may be sent again. */
    THROTTLED,
    /** The request's result is that it has had no effect. */
    DECLINED,
    /** The request has a result, and may have taken effect. */
    ANSWERED,
    /** A nested call has sent the request with a key of its own, and has judged the response. */
    DELEGATED,
    /** The response does not show whether a request with the key has taken effect. */
    IN_DOUBT;

    boolean lacksResult() {
      return this == THROTTLED || this == IN_DOUBT;
    }

    boolean showsArrival() {
      return this == ANSWERED || this == IN_DOUBT;
    }

    boolean rulesOutEffect() {
      return this == NOT_SENT || this == THROTTLED || this == DECLINED;
    }
  }

  /** What a call gives the application. */
  private enum Ending {
    VALUE,
    CLIENTS_EXCEPTION,
    WITHOUT_RESULT
  }

  private record Latest(Outcome outcome, int status, Duration retryAfter) {
    static final Latest UNSEEN = new Latest(Outcome.UNSEEN, 0, Duration.ZERO);
    static final Latest NOT_SENT = new Latest(Outcome.NOT_SENT, 0, Duration.ZERO);
    static final Latest DELEGATED = new Latest(Outcome.DELEGATED, 0, Duration.ZERO);
  }

  /**
   * One attempt of the call. It can send several requests, as after renewing a token. A nested call
   * writes the volatile fields from its own thread.
   */
  private final class Transmission {
    final Scope counted = requests.map(KeyedRequests::countAsArrived).orElse(Scope.NONE);

    /** Whether an earlier request may have taken effect without a result that this attempt saw. */
    volatile boolean followsArrival = arrivals.getAndIncrement() > 0 || followsEarlierCall();

    /** Whether a request of this attempt, other than the latest, may have taken effect. */
    volatile boolean hasArrived;

    volatile Latest latest = Latest.UNSEEN;

    /** The request of a nested call that has sent the key, or a key in its place. */
    volatile @Nullable Request nestedRequest;

    /** Whether Synod has seen a response in this attempt that is no result. */
    volatile boolean hasSeenDoubt;

    /** Replaces the latest request. A later request never disproves the effect of an earlier. */
    void advance(Latest next) {
      Outcome earlier = latest.outcome();
      if (earlier == Outcome.IN_DOUBT) {
        hasSeenDoubt = true;
        followsArrival = true;
      }
      if (earlier.showsArrival()) {
        hasArrived = true;
      }
      latest = next;
    }

    /** Returns whether an earlier request may have had the effect that a status seems to deny. */
    boolean hasEarlierEffect(int status) {
      boolean followsSuccess = hasArrived || (enclosing != null && enclosing.hasSent(key));
      return followsArrival || (followsSuccess && !isTakenAsFinal(status));
    }

    void requireResult(int status, Function<String, Optional<String>> header)
        throws UnavailableException {
      Duration retryAfter = status >= 400 ? HttpCalls.retryAfter(header) : Duration.ZERO;
      // An interceptor, the attempt and the call's policy can each pass the same response.
      boolean isRepeated = latest.outcome() == Outcome.DECLINED && latest.status() == status;
      advance(new Latest(Outcome.IN_DOUBT, status, retryAfter));
      // Clients throw for no redirect, although only these two say that the request was processed.
      if (status / 100 == 3 && status != 303 && status != 304 && checksRedirects()) {
        throw new UnavailableException(
            "status " + status + " is a redirect, and not the request's result. Correct the URL");
      }
      if (status / 100 != 4) {
        if (status < SERVER_ERROR) {
          latest = new Latest(Outcome.ANSWERED, status, retryAfter);
        }
        return;
      }
      if (header.apply(HttpCalls.RESULT_NOT_KEPT_HEADER).isPresent()) {
        throw new UnavailableException(
            "status %d: the request with the key %s has taken effect, but its result was not kept"
                .formatted(status, key));
      }
      if (status == TOO_MANY_REQUESTS) {
        latest = new Latest(Outcome.THROTTLED, status, retryAfter);
      }
      boolean isResult =
          keys.isResult(status)
              || header.apply(REPLAYED).filter("true"::equalsIgnoreCase).isPresent();
      boolean isBusy = status == CONFLICT && header.apply("Retry-After").isPresent();
      if (statusBeforeException != 0 && status != statusBeforeException) {
        followsArrival = true;
      }
      boolean followsEffect = isRepeated ? followsArrival : hasEarlierEffect(status);
      if (!isResult && (isBusy || isInDoubt(followsEffect, status))) {
        throw new UnavailableException(unknownOutcome(status), retryAfter);
      }
      if (!isResult
          && !isAmbiguityReported
          && (hasEarlierEffect(0) || statusBeforeException != 0)) {
        isAmbiguityReported = true;
        keys.reportAmbiguousStatus(policy.service(), key, status);
      }
      if (status != TOO_MANY_REQUESTS) {
        latest = new Latest(Outcome.DECLINED, status, retryAfter);
      }
    }

    /** Checks what the attempt has returned. Programs outside strict mode get server errors. */
    void returned(@Nullable Object result) {
      if (result instanceof HttpResponse<?> response) {
        requireResultIn(response);
      } else if (result != null) {
        keys.checkResponseIn(result);
      }
      if (latest.outcome().lacksResult() && StrictMode.isEnabled()) {
        throw new UncheckedIOException(
            new UnavailableException("status " + latest.status(), latest.retryAfter()));
      }
      answered = true;
    }

    /** Checks a failure. Programs outside strict mode keep getting their clients' exceptions. */
    void failed(Exception failure) {
      if (provesNotSent(failure)) {
        advance(latest.outcome() == Outcome.DELEGATED ? Latest.UNSEEN : Latest.NOT_SENT);
      } else if (causesOf(failure).anyMatch(KeyedCall::isLostResponse)) {
        advance(Latest.UNSEEN);
      } else if (mayHaveResent(failure)) {
        if (isTakenAsFinal(latest.status()) && latest.outcome() == Outcome.DECLINED) {
          statusBeforeException = latest.status();
        } else {
          advance(Latest.UNSEEN);
        }
      }
      keys.checkResponseIn(failure);
      if (latest.outcome() == Outcome.UNSEEN
          && StrictMode.isEnabled()
          && mayPassForRefusal(failure)
          && isInDoubt(hasEarlierEffect(0), 0)) {
        throw unknown(
            ("%s does not show whether an earlier request with the key %s has taken effect."
                    + " Pass the response's status to HttpCalls.requireAvailable in the attempt's"
                    + " thread, or return the HttpResponse and judge it after the call")
                .formatted(failure.getClass().getName(), key),
            failure);
      }
    }

    /**
     * Returns whether a failure may be about a later request than the latest that Synod has seen. A
     * client resends when it lacks a result, or after renewing a token, and can report the loss of
     * that response with an {@code IOException} of its own.
     */
    private boolean mayHaveResent(Exception failure) {
      boolean mayHaveRenewed =
          latest.outcome() == Outcome.DECLINED
              && !keys.isResult(latest.status())
              && causesOf(failure).anyMatch(IOException.class::isInstance);
      return (latest.outcome().lacksResult() || mayHaveRenewed) && mayPassForRefusal(failure);
    }

    void end() {
      Outcome outcome = latest.outcome();
      if (outcome == Outcome.DECLINED) {
        answered = true;
      }
      if (!hasArrived && outcome.rulesOutEffect()) {
        arrivals.decrementAndGet();
        counted.close();
      }
      if (enclosing != null) {
        enclosing.addNested(request(), latest, arrivals.get() > 0);
      }
    }

    /** Returns whether a request with the given key may have taken effect in this attempt. */
    boolean hasSent(String other) {
      return key.equals(other) && (hasEarlierEffect(0) || latest.outcome().showsArrival());
    }

    /** Returns whether a request with the given key has remained without a result. */
    boolean isInDoubtAbout(String other) {
      return key.equals(other) && (followsArrival || latest.outcome() == Outcome.IN_DOUBT);
    }

    /** Records an attempt of a nested call, and whether any attempt of that call has arrived. */
    void addNested(Request sent, Latest nested, boolean hasNestedArrived) {
      if (key.equals(sent.key())) {
        nestedRequest = sent;
        advance(nested);
        if (hasNestedArrived) {
          hasArrived = true;
        }
      } else if (nested.status() != 0 && latest.outcome() == Outcome.UNSEEN) {
        nestedRequest = sent;
        latest = Latest.DELEGATED;
      }
    }
  }

  KeyedCall(Policy policy, KeyPolicy keys, String key, String target) {
    this.policy = policy;
    this.keys = keys;
    this.key = key;
    this.target = target;
    this.requests = KeyedRequests.sending(key);
    this.run = requests.map(KeyedRequests::run);
    this.beganNanos = policy.deadlines().host().nanoTime();
    this.earlierCall = requests.flatMap(attempt -> attempt.firstArrival(key));
    this.wasUnanswered = keys.isUnanswered(key);
    this.isInherited = run.filter(it -> it.inheritsKey(key)).isPresent();
  }

  /** Checks a response, if the calling thread is in an attempt of a call with a key. */
  static void requireResult(int status, Function<String, Optional<String>> header)
      throws UnavailableException {
    Transmission current = CURRENT.get();
    if (current != null) {
      current.requireResult(status, header);
    }
  }

  /** Records that the request of the calling thread's attempt has a response, but no result. */
  static void recordDoubt(int status) {
    Transmission current = CURRENT.get();
    if (current != null) {
      current.advance(new Latest(Outcome.IN_DOUBT, status, Duration.ZERO));
    }
  }

  /** Runs the attempts, each of which passes through {@link #transmit}. */
  <T extends @Nullable Object, X extends Exception> T run(Attempt<T, X> attempts) throws X {
    requests.ifPresent(KeyedRequests::requireNotStopped);
    requireUnexpired(false);
    if (requests.filter(KeyedRequests::isStored).isPresent()) {
      keys.reportAssumptions(policy.service());
    }
    // Another thread is in no loop of the attempt, so its repetitions would look like new requests.
    Optional<KeyedRequests.Request> own =
        UnitOfWork.current()
            .requests()
            .filter(it -> it.run().isOwnKey(key))
            .map(this::addWithOwnKey);
    Scope running = keys.countAsRunning(key);
    requests.ifPresent(attempt -> attempt.results().begin(request()));
    Ending ending = Ending.WITHOUT_RESULT;
    try (running) {
      T result = attempts.run();
      ending = Ending.VALUE;
      return result;
    } catch (CallRefusedException refused) {
      // A refusal tells the caller that the request has had no effect.
      boolean hasSent = arrivals.get() > 0 || (enclosing != null && enclosing.hasSent(key));
      if (hasSent || isInDoubt(followsEarlierCall(), 0)) {
        throw unknown(
            "%s, but an earlier request with the key %s may have taken effect"
                .formatted(refused.getMessage(), key),
            refused);
      }
      throw refused;
    } catch (Exception failure) {
      ending = mayPassForRefusal(failure) ? Ending.CLIENTS_EXCEPTION : Ending.WITHOUT_RESULT;
      throw failure;
    } finally {
      if (requests.isPresent()) {
        recordResult(requests.get().results(), ending);
      }
      boolean arrived = arrivals.get() > 0;
      if (arrived) {
        requests.ifPresent(attempt -> attempt.recordArrival(key, beganNanos));
      }
      if (arrived && answered) {
        own.ifPresent(KeyedRequests.Request::succeeded);
      }
      if (wasUnanswered == answered && (arrived || answered)) {
        keys.setUnanswered(key, !answered);
      }
    }
  }

  private Request request() {
    return new Request(key, policy.service());
  }

  /** Tells the run what became of the request. */
  private void recordResult(RequestResults results, Ending ending) {
    Transmission last = lastTransmission;
    Request nested = last == null ? null : last.nestedRequest;
    if (last == null) {
      results.end(request(), Result.NOT_SENT, Reading.NONE);
    } else if (nested != null
        && (nested.key().equals(key) || last.latest.outcome() == Outcome.DELEGATED)) {
      results.endEnclosing(request(), nested);
    } else {
      boolean isNamed = run.filter(it -> it.isNamedKey(key)).isPresent();
      results.end(request(), resultOf(last, ending, isNamed), readingOf(last, ending, isNamed));
    }
  }

  private Result resultOf(Transmission last, Ending ending, boolean isNamed) {
    Result withoutResult = arrivals.get() > 0 ? Result.UNANSWERED : Result.NOT_SENT;
    return switch (last.latest.outcome()) {
      case DECLINED -> Result.DECLINED;
      case ANSWERED -> Result.SUCCEEDED;
      case UNSEEN -> ending == Ending.VALUE && isNamed ? Result.SUCCEEDED : withoutResult;
      // The refused connection can be that of a redirect, after the request was processed.
      case NOT_SENT -> isNamed ? Result.UNANSWERED : withoutResult;
      case THROTTLED, DELEGATED, IN_DOUBT -> withoutResult;
    };
  }

  /**
   * Some providers decline with status 200. A program with other than named keys cannot have stated
   * such a decline, so its refusal implies one.
   */
  private static Reading readingOf(Transmission last, Ending ending, boolean isNamed) {
    Outcome outcome = last.latest.outcome();
    boolean isResult =
        outcome == Outcome.ANSWERED || (outcome == Outcome.UNSEEN && !last.hasSeenDoubt);
    if (!isResult || ending == Ending.WITHOUT_RESULT) {
      return Reading.NONE;
    }
    boolean isSuccess = ending == Ending.VALUE || outcome == Outcome.ANSWERED;
    return isNamed && isSuccess ? Reading.STATED : Reading.IMPLIED;
  }

  /** A key of the run cannot tell a second request from a retry of the first. */
  private KeyedRequests.Request addWithOwnKey(KeyedRequests attempt) {
    return attempt.addByKey(
        KeyDigest.of(List.of(policy.service(), target, key)),
        true,
        "",
        () ->
            ("Two requests have the same idempotency key, so the second was not sent. Give each its"
                 + " own name in keyFor. The first may have taken effect, and a new name gives it a"
                 + " new key: make the code skip it before you retry, or finish the work by hand."
                 + " Requests to '%s' %s")
                .formatted(policy.service(), target)
                .strip());
  }

  /** Makes one attempt, in the thread that sends the request. */
  <T extends @Nullable Object, X extends Exception> T transmit(Attempt<T, X> attempt) throws X {
    if (arrivals.get() > 0) {
      requireUnexpired(true);
    }
    Transmission previous = CURRENT.get();
    Transmission transmission = new Transmission();
    lastTransmission = transmission;
    CURRENT.set(transmission);
    try {
      T result = attempt.run();
      transmission.returned(result);
      return result;
    } catch (Exception failure) {
      transmission.failed(failure);
      throw failure;
    } finally {
      transmission.end();
      CURRENT.set(previous);
    }
  }

  /**
   * Returns whether a status ends a request, whatever else its attempt has sent. Outside strict
   * mode, an attempt may also pass the statuses of lookups, which cannot be told from a resend's.
   */
  private static boolean isTakenAsFinal(int status) {
    return status / 100 == 4 && !ASKING_FOR_RESEND.contains(status) && !StrictMode.isEnabled();
  }

  private static void requireResultIn(HttpResponse<?> response) {
    try {
      if (response.previousResponse().isPresent()) {
        Redirects.requireResult(Redirects.exchangesOf(response));
      }
      HttpCalls.requireResult(response.statusCode(), response.headers()::firstValue);
    } catch (UnavailableException unknown) {
      throw new UncheckedIOException(unknown);
    }
  }

  /** Only the JDK's exceptions count, because some clients report a status as an IOException. */
  private static boolean isLostResponse(Throwable cause) {
    return (cause instanceof IOException && cause.getClass().getName().startsWith("java"))
        || cause instanceof TimeoutException
        || cause instanceof InterruptedException
        || cause instanceof DeadlineExceededException;
  }

  /** Returns whether a failure is neither a lost response, a database's, nor one of Synod's own. */
  private static boolean mayPassForRefusal(Exception failure) {
    return causesOf(failure)
        .noneMatch(cause ->
            isLostResponse(cause)
                || cause instanceof SQLException
                || cause instanceof UnavailableException
                || cause instanceof CallRefusedException
                || cause instanceof UnsafeRequestException);
  }

  private static UncheckedIOException unknown(String reason, Exception cause) {
    UnavailableException unknown = new UnavailableException(reason);
    unknown.initCause(cause);
    return new UncheckedIOException(unknown);
  }

  /** Returns a failure and its causes, the outermost first. */
  private static Stream<Throwable> causesOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(UnavailableException.MAX_CAUSES);
  }

  /** Programs outside strict mode keep getting redirects, unless they use a key of their run. */
  private boolean checksRedirects() {
    return StrictMode.isEnabled() || run.filter(it -> it.isOwnKey(key)).isPresent();
  }

  private boolean followsEarlierCall() {
    return earlierCall.isPresent()
        || wasUnanswered
        || isInherited
        || (enclosing != null && enclosing.isInDoubtAbout(key));
  }

  /**
   * Returns whether an earlier request with the key may have taken effect. If earlier attempts
   * leave no record, a program outside strict mode keeps getting its client errors, except for the
   * status that all providers use for a running request.
   */
  private boolean isInDoubt(boolean followsArrival, int status) {
    return followsArrival
        || keys.hasOverlapped(key)
        || switch (run.map(Run::earlierAttempts).orElse(EarlierAttempts.NONE)) {
          case NONE -> false;
          case POSSIBLE -> true;
          case UNRECORDED -> status == CONFLICT || StrictMode.isEnabled();
        };
  }

  private String unknownOutcome(int status) {
    String unknown =
        "status %d does not show whether an earlier request with the key %s has taken effect"
            .formatted(status, key);
    return status == CONFLICT || ASKING_FOR_RESEND.contains(status)
        ? unknown
        : ("%s. If '%s' uses this status only to decline a request without any effect, and never"
                + " for a key that is in use or has another body, add it to result-statuses")
            .formatted(unknown, policy.service());
  }

  /** Stops the run if the request could arrive after the service has forgotten its key. */
  private void requireUnexpired(boolean followsArrival) {
    Duration lifetime = keys.lifetimeFor(run).orElse(null);
    if (lifetime == null) {
      return;
    }
    Duration safe = lifetime.minusNanos(Math.min(policy.timeoutNanos(), policy.deadlineNanos()));
    long sentNanosAgo = policy.deadlines().host().nanoTime() - earlierCall.orElse(beganNanos);
    boolean inThisAttempt =
        (followsArrival || earlierCall.isPresent())
            && Duration.ofNanos(sentNanosAgo).compareTo(safe) > 0;
    boolean inOwnRun = inThisAttempt || run.filter(it -> it.hasAttemptOlderThan(safe)).isPresent();
    if (inOwnRun
        || run.filter(it -> isInherited && it.hasInheritedKeyOlderThan(safe)).isPresent()) {
      var ofKey = UnsafeRequestException.expired(policy.service(), key, lifetime);
      var expired =
          inOwnRun
              ? ofKey
              : ofKey.withAdvice("A request that the action never sends needs compensationKeyFor.");
      throw requests.map(attempt -> attempt.stop(expired)).orElse(expired);
    }
  }

  /** A database that refuses a connection says nothing about the request. */
  private static boolean provesNotSent(Throwable failure) {
    return causesOf(failure).noneMatch(SQLException.class::isInstance)
        && causesOf(failure)
            .anyMatch(cause ->
                cause instanceof ConnectException || cause instanceof UnknownHostException);
  }
}
