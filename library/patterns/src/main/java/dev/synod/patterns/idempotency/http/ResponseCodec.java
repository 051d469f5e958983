package dev.synod.patterns.idempotency.http;

import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Encodes a response for storage: status, storable headers and body. Version 1 has the status in 2
 * bytes, the number of fields in 2, each name and value in UTF-8 after its length in 4 bytes, and
 * then the body.
 */
final class ResponseCodec implements ResultCodec<HttpResponse>, Fingerprint.InResults {

  /** The stored field with the canonical fingerprint. Only earlier releases replay it. */
  private static final String FINGERPRINT = "Synod-Fingerprint";

  private static final int VERSION = 1;
  private static final int MOST_FIELDS = 0xFFFF;

  private final IdempotentHttpOptions options;
  private final Optional<Fingerprint> request;

  ResponseCodec(IdempotentHttpOptions options) {
    this(options, Optional.empty());
  }

  ResponseCodec(IdempotentHttpOptions options, Optional<Fingerprint> request) {
    this.options = options;
    this.request = request;
  }

  @Override
  public boolean isForEquivalentRequest(Bytes result) {
    List<String> stored = read(result).headers().values(FINGERPRINT);
    return request.map(it -> encoded(it.canonical())).filter(stored::contains).isPresent();
  }

  private static String encoded(Bytes digest) {
    return Base64.getEncoder().encodeToString(digest.toArray());
  }

  @Override
  public String id() {
    return "http-response";
  }

  @Override
  public int version() {
    return VERSION;
  }

  @Override
  public Bytes encode(HttpResponse response) {
    HttpResponse allowed =
        new HttpResponse(
            response.status(), response.headers().only(options.storedHeaders()), response.body());
    HttpResponse sanitised = options.sanitiser().apply(allowed);
    HttpResponse stored =
        request
            .flatMap(Fingerprint::equivalent)
            .map(digest -> sanitised.with(FINGERPRINT, encoded(digest)))
            .orElse(sanitised);
    List<byte[]> texts = new ArrayList<>();
    for (HttpHeaders.Field field : stored.headers().fields()) {
      texts.add(field.name().getBytes(StandardCharsets.UTF_8));
      texts.add(field.value().getBytes(StandardCharsets.UTF_8));
    }
    if (texts.size() / 2 > MOST_FIELDS) {
      throw new IllegalArgumentException(
          "the response has %d header fields, expected at most %d"
              .formatted(texts.size() / 2, MOST_FIELDS));
    }
    int size = texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum();
    ByteBuffer out = ByteBuffer.allocate(2 * Short.BYTES + size + stored.body().size());
    out.putShort((short) stored.status()).putShort((short) (texts.size() / 2));
    texts.forEach(text -> out.putInt(text.length).put(text));
    return Bytes.of(out.put(stored.body().toArray()).array());
  }

  @Override
  public HttpResponse decode(Bytes result, int version) {
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "the stored response has version %d, expected %d".formatted(version, VERSION));
    }
    HttpResponse stored = read(result);
    List<HttpHeaders.Field> fields =
        stored.headers().fields().stream()
            .filter(field -> !field.name().equals(FINGERPRINT))
            .toList();
    return new HttpResponse(stored.status(), new HttpHeaders(fields), stored.body());
  }

  private static HttpResponse read(Bytes result) {
    ByteBuffer in = ByteBuffer.wrap(result.toArray());
    try {
      int status = Short.toUnsignedInt(in.getShort());
      int count = Short.toUnsignedInt(in.getShort());
      List<HttpHeaders.Field> fields = new ArrayList<>();
      for (int index = 0; index < count; index++) {
        fields.add(new HttpHeaders.Field(text(in), text(in)));
      }
      byte[] body = new byte[in.remaining()];
      in.get(body);
      return new HttpResponse(status, new HttpHeaders(fields), Bytes.of(body));
    } catch (BufferUnderflowException cutShort) {
      throw new IllegalArgumentException(
          "the stored response (%s) is truncated".formatted(result), cutShort);
    }
  }

  private static String text(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException(
          "string length %d exceeds the remaining %d bytes".formatted(length, in.remaining()));
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
