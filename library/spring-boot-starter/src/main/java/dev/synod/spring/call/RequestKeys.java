package dev.synod.spring.call;

import dev.synod.patterns.work.KeyDigest;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.Run;
import dev.synod.patterns.work.Run.EarlierAttempts;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.patterns.work.UnsafeRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpRequest;

/**
 * Creates the idempotency keys of the requests to one service.
 *
 * <p>A key is a digest of the run, the service, the method, the path and the request's name, so a
 * retry sends the same key from any instance. The body is no part of it, because no digest can tell
 * a retry from a new payment. Neither is the position among the run's requests, because a retry may
 * skip those that have succeeded.
 *
 * <p>A run without an ID was stored outside strict mode, and keeps the keys that derive from the
 * content of its requests.
 */
final class RequestKeys {

  private static final Logger LOG = LoggerFactory.getLogger(RequestKeys.class);

  private final String service;
  private final AtomicBoolean equalReported = new AtomicBoolean();
  private final AtomicBoolean randomExplained = new AtomicBoolean();
  private final AtomicBoolean unrecordedExplained = new AtomicBoolean();
  private final AtomicBoolean unkeyedExplained = new AtomicBoolean();

  /**
   * A key for one request.
   *
   * @param onSuccess keeps the next equal request of the attempt from counting as a retry
   */
  record Key(String value, Runnable onSuccess) {}

  RequestKeys(String service) {
    this.service = service;
  }

  /**
   * Returns the key of a request.
   *
   * @param name the name that the application has given the request, or null
   * @throws UnsafeRequestException if another request of the run would have the same key
   */
  Key of(HttpRequest request, @Nullable String name, byte[] body) {
    KeyedRequests attempt = UnitOfWork.current().requests().orElse(null);
    if (attempt == null || !attempt.isStored()) {
      explainRandomKey(name);
    }
    if (attempt == null) {
      return randomKey();
    }
    String content = KeyDigest.of(RequestContent.describe(request, body));
    Optional<String> run = attempt.run().id();
    if (run.isEmpty()) {
      return ofContent(attempt, content);
    }
    // A retry must read the current state, and not the response that the service has stored.
    return PolicyInterceptor.isSafe(request)
        ? randomKey()
        : ofIdentity(attempt, run.get(), request, name, content);
  }

  /** Logs once that a run sends a request which its next attempt would send again. */
  void explainMissingKey(HttpRequest request) {
    if (UnitOfWork.current().requests().filter(KeyedRequests::isStored).isPresent()
        && !unkeyedExplained.getAndSet(true)) {
      LOG.warn(
          "A {} request to '{}' has no Idempotency-Key, so it takes effect again if its task, saga"
              + " step or @Idempotent method is retried. If the service supports keys, set the"
              + " header to keyFor(NAME) of the Task, StepKey or ActionContext. If a repeated"
              + " request does no harm, set synod.calls.{}.idempotent=true. Otherwise, use a task"
              + " with attempts=1. This is logged once.",
          request.getMethod(),
          service,
          service);
    }
  }

  private static Key randomKey() {
    return new Key(UUID.randomUUID().toString(), () -> {});
  }

  private Key ofIdentity(
      KeyedRequests attempt,
      String id,
      HttpRequest request,
      @Nullable String name,
      String content) {
    Run run = attempt.run();
    String target = request.getMethod() + " " + request.getURI().getRawPath();
    List<String> fields = new ArrayList<>(run.names());
    fields.addAll(List.of(id, service, target, name == null ? "unnamed" : "named " + name));
    String key = KeyDigest.of(fields);
    if (run.earlierAttempts() == EarlierAttempts.UNRECORDED
        && !unrecordedExplained.getAndSet(true)) {
      LOG.warn(
          "A transactional @Idempotent method calls '{}'. A rollback leaves no record of that call,"
              + " so Synod cannot check the key's lifetime, and a much later retry can take effect"
              + " again. To prevent that, add a task that makes the call.",
          service);
    }
    var added = attempt.addByKey(key, name != null, content, () -> advice(target, name));
    return new Key(key, added::succeeded);
  }

  /** A saga stores 500 characters of a failure, so the advice precedes the path and the name. */
  private String advice(String target, @Nullable String name) {
    return ("Two requests would share an idempotency key, so the second was not sent. Give each its"
            + " own %s header. The first may have taken effect, and a new name gives it a new key:"
            + " make the code skip it before you retry, or finish the work by hand. Requests to"
            + " '%s': %s, %s")
        .formatted(
            CallInterceptors.REQUEST_NAME,
            service,
            target,
            name == null ? "without a name" : "named '" + name + "'");
  }

  private Key ofContent(KeyedRequests attempt, String digest) {
    String content = service + " " + digest;
    if (!attempt.isStored() && attempt.wasSentTwiceByOtherRepetition(content)) {
      LOG.warn(
          "Repeated code has sent equal requests to '{}', and Synod cannot tell which of them it"
              + " is sending again. This one has a new key, and can take effect twice. Give each"
              + " request a {} header, and set synod.strict=true.",
          service,
          CallInterceptors.REQUEST_NAME);
      return randomKey(); // An earlier key would drop the request if the code skips finished ones.
    }
    KeyedRequests.Request added = attempt.addByContent(content);
    List<String> fields = new ArrayList<>(attempt.run().names());
    if (!attempt.isStored()) {
      added.succeeded(); // Outside a run, only Synod's own loops repeat a key.
    } else if (added.ordinal() > 0 && !equalReported.getAndSet(true)) {
      LOG.warn(
          "One {} has sent equal requests to '{}', whose keys therefore depend on their order. If a"
              + " retry skips one that has succeeded, the service takes the next one for its"
              + " duplicate, and does not perform it. Give each request a {} header, and set"
              + " synod.strict=true.",
          fields.getFirst(),
          service,
          CallInterceptors.REQUEST_NAME);
    }
    fields.addAll(List.of(content, Integer.toString(added.ordinal())));
    return new Key(KeyDigest.of(fields), added::succeeded);
  }

  private void explainRandomKey(@Nullable String name) {
    if (name != null && StrictMode.isEnabled() && UnitOfWork.current().requests().isEmpty()) {
      throw new IllegalStateException(
          ("A request to '%s' has a %s header, but its thread runs no task, saga step or"
                  + " @Idempotent method from which a key could derive. Send it from the thread of"
                  + " that work, or set the Idempotency-Key header instead.")
              .formatted(service, CallInterceptors.REQUEST_NAME));
    }
    if (!randomExplained.getAndSet(true)) {
      LOG.info(
          "A request to '{}' has a random Idempotency-Key, because its thread runs no task, saga"
              + " step or @Idempotent method. If the caller repeats its work, the service sees a"
              + " new request. To prevent that, set the header to keyFor(NAME) of such work.",
          service);
    }
  }
}
