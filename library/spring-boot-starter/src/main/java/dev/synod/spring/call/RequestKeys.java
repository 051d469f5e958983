package dev.synod.spring.call;

import dev.synod.patterns.work.CallRecord;
import dev.synod.patterns.work.UnitOfWork;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpRequest;
import org.springframework.http.MediaType;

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

  /** What separates the members of JSON and the fields of a form or a query. */
  private static final Pattern SEPARATORS = Pattern.compile("[,&?{}\\[\\]]");

  private final String service;
  private final AtomicBoolean derivedExplained = new AtomicBoolean();
  private final AtomicBoolean randomExplained = new AtomicBoolean();

  /**
   * A key for one request.
   *
   * @param onResponse makes the next equal request of the unit a new one, with another key
   */
  record Key(String value, Runnable onResponse) {}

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
            + " does, the service sees a new request. To prevent that, set the header.");
    CallRecord calls = unit.get();
    String content = digest(contentOf(request, body)).toString();
    int earlier = calls.responsesTo(content);
    List<String> fields = new ArrayList<>(calls.identity());
    fields.addAll(List.of(content, Integer.toString(earlier)));
    return new Key(digest(fields).toString(), () -> calls.recordResponse(content, earlier));
  }

  private void explainOnce(AtomicBoolean explained, String message) {
    if (explained.compareAndSet(false, true)) {
      LOG.info(message, service);
    }
  }

  /**
   * Returns what identifies a request on every instance. That excludes the host, which a load
   * balancer may choose, the order of members, which {@code Map.of} varies between JVMs, and the
   * random boundary of a multipart body.
   */
  private List<String> contentOf(HttpRequest request, byte[] body) {
    String text = new String(body, StandardCharsets.ISO_8859_1);
    MediaType type = request.getHeaders().getContentType();
    String boundary = type == null ? null : type.getParameter("boundary");
    String members =
        request.getURI().getRawQuery()
            + "?"
            + (boundary == null ? text : text.replace(boundary, ","));
    List<String> fields = new ArrayList<>();
    fields.add(service + " " + request.getMethod() + " " + request.getURI().getRawPath());
    Arrays.stream(SEPARATORS.split(members)).sorted().forEach(fields::add);
    return fields;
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
