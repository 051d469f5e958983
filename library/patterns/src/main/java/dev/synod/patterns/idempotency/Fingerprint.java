package dev.synod.patterns.idempotency;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A SHA-256 fingerprint of a request, used to detect reuse of a key for a different request. Bodies
 * are compared byte for byte.
 */
public final class Fingerprint {

  /** The maximum size of a request body, in bytes. */
  public static final long MAX_BODY_BYTES = 1L << 30;

  /**
   * The maximum size of a request body, in bytes.
   *
   * @deprecated use {@link #MAX_BODY_BYTES}
   */
  @Deprecated public static final long MOST_BODY_BYTES = MAX_BODY_BYTES;

  private static final int SIZE = 32;

  private final Bytes sum;
  private final Optional<Bytes> equivalent;

  private Fingerprint(Bytes sum) {
    this(sum, Optional.empty());
  }

  private Fingerprint(Bytes sum, Optional<Bytes> equivalent) {
    this.sum = sum;
    this.equivalent = equivalent;
  }

  /** A codec whose results contain the canonical fingerprint, for which records have no room. */
  @Internal
  public interface InResults {
    /** Returns whether a stored result is that of a request with the same canonical form. */
    boolean isForEquivalentRequest(Bytes result);
  }

  /**
   * Returns this fingerprint together with that of the request's canonical form. Records still
   * store this one, because earlier releases compare nothing else.
   */
  @Internal
  public Fingerprint or(Fingerprint canonical) {
    return equals(canonical) ? this : new Fingerprint(sum, Optional.of(canonical.sum));
  }

  /** Returns the digest of the canonical form, which can be the request itself. */
  @Internal
  public Bytes canonical() {
    return equivalent.orElse(sum);
  }

  /** Returns the digest of the canonical form, if that differs from the request. */
  @Internal
  public Optional<Bytes> equivalent() {
    return equivalent;
  }

  /** Returns the fingerprint of a request given as bytes, such as a serialized command. */
  public static Fingerprint of(Bytes request) {
    return new Fingerprint(new FieldDigest("synod/request/1").add(request.toArray()).bytes());
  }

  /**
   * Returns the fingerprint of an HTTP request.
   *
   * @param method the request method, such as {@code POST}
   * @param target the path and query, as sent
   * @param headers the headers to include, such as {@code content-type}; names are case-insensitive
   * @param body the request body, which is read to the end but not closed
   * @throws IllegalArgumentException if the body is longer than {@link #MAX_BODY_BYTES}
   */
  public static Fingerprint ofHttp(
      String method, String target, Map<String, String> headers, InputStream body)
      throws IOException {
    FieldDigest fields =
        new FieldDigest("synod/http/1").add(method).add(target).add(headers.size());
    Map<String, String> sorted = new TreeMap<>();
    headers.forEach((name, value) -> {
      if (sorted.put(name.toLowerCase(Locale.ROOT), value) != null) {
        throw new IllegalArgumentException("duplicate header '%s'".formatted(name));
      }
    });
    sorted.forEach((name, value) -> fields.add(name).add(value));
    fields.add(body, MAX_BODY_BYTES);
    return new Fingerprint(fields.bytes());
  }

  /** Returns the fingerprint of an HTTP request whose body is in memory. */
  public static Fingerprint ofHttp(
      String method, String target, Map<String, String> headers, Bytes body) {
    try {
      return ofHttp(method, target, headers, new ByteArrayInputStream(body.toArray()));
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
  }

  static Fingerprint stored(Bytes sum) {
    if (sum.size() != SIZE) {
      throw new IllegalArgumentException(
          "fingerprint has %d bytes, expected %d".formatted(sum.size(), SIZE));
    }
    return new Fingerprint(sum);
  }

  Bytes sum() {
    return sum;
  }

  /** Compares this fingerprint with another in constant time. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Fingerprint fingerprint
        && MessageDigest.isEqual(sum.toArray(), fingerprint.sum.toArray());
  }

  @Override
  public int hashCode() {
    return sum.hashCode();
  }

  @Override
  public String toString() {
    return "fingerprint " + sum;
  }
}
