package dev.synod.patterns.work;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What became of the keyed requests of one attempt. This class is thread-safe. */
public final class RequestResults {

  /**
   * The requests with one key to one service. A key protects nothing at another service.
   *
   * @param service empty if Synod has seen no request with the key
   */
  public record Request(String key, String service) implements Comparable<Request> {
    private static final Comparator<Request> ORDER =
        Comparator.comparing(Request::key).thenComparing(Request::service);

    /** Returns the request that a client may have sent past Synod. */
    public static Request unseen(String key) {
      return new Request(key, "");
    }

    @Override
    public int compareTo(Request other) {
      return ORDER.compare(this, other);
    }
  }

  /** What a call has shown about a request. */
  public enum Result {
    /** The call has had no effect, which says nothing about earlier calls. */
    NOT_SENT,
    /** A nested call has sent the request in its place, and has its own result. */
    REPLACED,
    /** The request has not taken effect, in any call. */
    DECLINED,
    /** The request may have taken effect. */
    UNANSWERED,
    /** The service has accepted the request. */
    SUCCEEDED;

    /** Returns what is known after a later call. Only a decline undoes a success. */
    public Result followedBy(Result later) {
      return later == NOT_SENT || (later == UNANSWERED && this == SUCCEEDED) ? this : later;
    }
  }

  /** Whether a call has given the application something in which it can recognize a decline. */
  public enum Reading {
    /** The response is missing, or Synod has judged it. */
    NONE,
    /** The result is a decline if the application says so. */
    STATED,
    /** The result is also a decline if a refusal directly follows it. */
    IMPLIED
  }

  private final Mutex mutex = new Mutex();
  private final Map<Request, Result> ended = new TreeMap<>();
  private final List<Request> running = new ArrayList<>();

  /** For each key, its latest request, if the application has received that request's result. */
  private final Map<String, Request> received = new TreeMap<>();

  private @Nullable Request implied;
  private volatile boolean isGuarded;

  RequestResults() {}

  /** Records the start of a call, whose request is unanswered until the call ends. */
  public void begin(Request request) {
    mutex.run(() -> running.add(request));
  }

  /** Records the end of a call. */
  public void end(Request request, Result result, Reading reading) {
    mutex.run(() -> {
      running.remove(request);
      boolean isFirstResult = ended.get(request) != Result.SUCCEEDED;
      implied = reading == Reading.IMPLIED && isFirstResult ? request : null;
      received.compute(request.key(), (key, last) -> reading == Reading.NONE ? null : request);
      ended.merge(request, result, Result::followedBy);
    });
  }

  /** Records the end of a call that has left the sending to a nested call, which is on record. */
  public void endEnclosing(Request request, Request nested) {
    mutex.run(() -> {
      running.remove(request);
      if (!request.equals(nested)) {
        ended.put(request, Result.REPLACED);
      }
    });
  }

  /** Records the application's statement that the latest result for a key is a decline. */
  public void decline(String key) {
    mutex.run(() -> {
      Request declined = received.getOrDefault(key, Request.unseen(key));
      ended.put(declined, Result.DECLINED);
    });
  }

  /**
   * Records that the application has yet to read the latest response, which is a success. Unread,
   * the response cannot be the reason for a refusal.
   *
   * @return the action that records the reading
   */
  public Runnable awaitReading(Request request) {
    return replaceImplied(request, null) ? () -> replaceImplied(null, request) : () -> {};
  }

  private boolean replaceImplied(@Nullable Request expected, @Nullable Request next) {
    return mutex.locked(() -> {
      boolean isExpected = Objects.equals(implied, expected);
      implied = isExpected ? next : implied;
      return isExpected;
    });
  }

  /** Records that a step guard has shown whether the action has taken effect before. */
  public void recordGuard() {
    isGuarded = true;
  }

  /** Returns whether a {@linkplain #recordGuard step guard} has been asked. */
  public boolean isGuarded() {
    return isGuarded;
  }

  /** Returns the latest request, if a refusal {@linkplain Reading#IMPLIED implies} its decline. */
  public Optional<Request> declinedByRefusal() {
    return mutex.locked(() -> Optional.ofNullable(implied));
  }

  /** Returns the result of each request. */
  public Map<Request, Result> all() {
    return mutex.locked(() -> {
      Map<Request, Result> all = new TreeMap<>(ended);
      running.forEach(request -> all.merge(request, Result.UNANSWERED, Result::followedBy));
      return all;
    });
  }
}
