package dev.synod.spring.call;

import dev.synod.patterns.work.CallRecord;
import dev.synod.patterns.work.UnitOfWork;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpRequest;

/**
 * Creates the idempotency keys of the requests to one service.
 *
 * <p>In a task, a saga step or an idempotent action, a key is a digest of that unit's identity and
 * of the request, so a retry of the unit sends the same key from any instance. The digest includes
 * the content, and not the position among the unit's requests, because a retry may skip requests
 * that have succeeded. Another request would then get their key, and be taken for a duplicate.
 */
final class RequestKeys {

  private static final Logger LOG = LoggerFactory.getLogger(RequestKeys.class);

  private final String service;
  private final AtomicBoolean derivedExplained = new AtomicBoolean();
  private final AtomicBoolean equalReported = new AtomicBoolean();
  private final AtomicBoolean randomExplained = new AtomicBoolean();

  /**
   * A key for one request.
   *
   * @param onSuccess makes the next equal request of the unit a new one, with another key
   */
  record Key(String value, Runnable onSuccess) {}

  RequestKeys(String service) {
    this.service = service;
  }

  Key of(HttpRequest request, byte[] body) {
    Optional<CallRecord> unit = UnitOfWork.current().calls();
    if (unit.isEmpty()) {
      explainOnce(
          randomExplained,
          "A request to '{}' has a random Idempotency-Key, because its thread runs no task, saga"
              + " step or @Idempotent method. If the caller repeats its work, the service sees a"
              + " new request. To prevent that, set the header.");
      return new Key(UUID.randomUUID().toString(), () -> {});
    }
    explainOnce(
        derivedExplained,
        "Requests to '{}' derive their Idempotency-Key from their task, saga step or @Idempotent"
            + " method, and from their URL and body. If a retry changes these, as a timestamp"
            + " does, the service sees a new request. If a task ID is reused, it can take an equal"
            + " request for a duplicate. In both cases, set the header.");
    CallRecord calls = unit.get();
    String content = service + " " + digest(RequestContent.describe(request, body));
    int earlier = calls.successesOf(content);
    if (earlier > 0 && equalReported.compareAndSet(false, true)) {
      LOG.warn(
          "One {} has sent equal requests to '{}', whose keys therefore depend on their order. If a"
              + " retry skips one that has succeeded, the service takes the next one for its"
              + " duplicate, and does not perform it. Set the Idempotency-Key header, or put the"
              + " item's ID into each request.",
          calls.identity().getFirst(),
          service);
    }
    List<String> fields = new ArrayList<>(calls.identity());
    fields.addAll(List.of(content, Integer.toString(earlier)));
    return new Key(digest(fields).toString(), () -> calls.recordSuccess(content, earlier));
  }

  private void explainOnce(AtomicBoolean explained, String message) {
    if (explained.compareAndSet(false, true)) {
      LOG.info(message, service);
    }
  }

  /** Returns a SHA-256 digest in the form of a version 4 UUID, which some services require. */
  private static UUID digest(List<String> fields) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("SHA-256 is not available", impossible);
    }
    for (String field : fields) {
      digest.update((field.length() + ":" + field).getBytes(StandardCharsets.UTF_8));
    }
    ByteBuffer bits = ByteBuffer.wrap(digest.digest());
    return new UUID((bits.getLong() & ~0xF000L) | 0x4000L, (bits.getLong() >>> 2) | Long.MIN_VALUE);
  }
}
