package dev.synod.patterns.work;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;

/** Derives idempotency keys. Releases retry each other's work, so the digest must not change. */
public final class KeyDigest {

  private KeyDigest() {}

  /** Returns a SHA-256 digest in the form of a version 4 UUID, which some services require. */
  public static String of(List<String> fields) {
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
    long high = (bits.getLong() & ~0xF000L) | 0x4000L;
    return new UUID(high, (bits.getLong() >>> 2) | Long.MIN_VALUE).toString();
  }
}
