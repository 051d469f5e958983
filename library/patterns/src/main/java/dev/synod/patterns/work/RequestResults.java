package dev.synod.patterns.work;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** What became of the keyed requests of one attempt, by key. This class is thread-safe. */
public final class RequestResults {

  /** What a call has shown about the requests with its key. */
  public enum Result {
    /** The call has had no effect, which says nothing about earlier calls. */
    NOT_SENT,
    /** No request with the key has taken effect. */
    DECLINED,
    /** A request may have taken effect. */
    UNANSWERED,
    /** The service has accepted a request. */
    SUCCEEDED;

    /** Returns what is known about a key after a later call. Only a decline undoes a success. */
    public Result followedBy(Result later) {
      return later == NOT_SENT || (later == UNANSWERED && this == SUCCEEDED) ? this : later;
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Result> byKey = new TreeMap<>();
  private @Nullable String judged;

  RequestResults() {}

  /**
   * Records the end of a call.
   *
   * @param isJudgedByApplication whether the call ends with a response or a client's exception in
   *     which only the application can recognize a decline
   */
  public void record(String key, Result result, boolean isJudgedByApplication) {
    lock.lock();
    try {
      judged = isJudgedByApplication && byKey.get(key) != Result.SUCCEEDED ? key : null;
      byKey.merge(key, result, Result::followedBy);
    } finally {
      lock.unlock();
    }
  }

  /** Records that a key was never sent, because a nested call has sent a key of its own. */
  public void recordReplaced(String key) {
    lock.lock();
    try {
      byKey.put(key, Result.DECLINED);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Records that the application has yet to read the latest response, which is a success. Unread,
   * the response cannot be the reason for a refusal.
   *
   * @return the action that records the reading
   */
  public Runnable awaitReading(String key) {
    return replaceJudged(key, null) ? () -> replaceJudged(null, key) : () -> {};
  }

  private boolean replaceJudged(@Nullable String expected, @Nullable String next) {
    lock.lock();
    try {
      boolean isExpected = Objects.equals(judged, expected);
      judged = isExpected ? next : judged;
      return isExpected;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the key of the latest call, if the application may have read a decline in its end. */
  public Optional<String> judgedByApplication() {
    lock.lock();
    try {
      return Optional.ofNullable(judged);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the result for each key. */
  public Map<String, Result> byKey() {
    lock.lock();
    try {
      return Collections.unmodifiableMap(new TreeMap<>(byKey));
    } finally {
      lock.unlock();
    }
  }
}
