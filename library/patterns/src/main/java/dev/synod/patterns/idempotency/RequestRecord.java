package dev.synod.patterns.idempotency;

import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored record of a request. The description follows the outcome, where earlier releases stop
 * reading, so both read each other's records.
 *
 * @param fingerprint of the first request
 * @param outcome its state
 * @param description dropped unless the request is running or unresolved
 * @param rerun how the request may run again; dropped with the description
 * @param isUnsent whether all attempts have failed without taking a key or making a call. Earlier
 *     releases drop this mark when they claim the request.
 */
record RequestRecord(
    Fingerprint fingerprint,
    StoredOutcome outcome,
    Optional<RequestDescription> description,
    Rerun rerun,
    boolean isUnsent) {

  /**
   * How an unfinished request may run again. Each kind is stored as a version of the record.
   * Earlier releases read only version 1, and so do not run the other kinds.
   */
  enum Rerun {
    WITH_CONTENT_KEYS(1),
    /** The request awaits reconciliation, unless its recovery changes. A last byte marks this. */
    WITH_RUN_KEYS_IF_ENABLED(1),
    WITH_RUN_KEYS(2),
    /** The action has met an {@code UnsafeRequestException}, and waits for an operator. */
    NEVER(3),
    /** The action has asked for a retry, which any recovery allows. It has run keys. */
    RELEASED(4),
    /** Like {@link #RELEASED}, for an action that has sent a named key outside strict mode. */
    RELEASED_WITH_CONTENT_KEYS(5);

    private final int version;

    Rerun(int version) {
      this.version = version;
    }

    boolean isReleased() {
      return this == RELEASED || this == RELEASED_WITH_CONTENT_KEYS;
    }

    boolean hasRunKeys() {
      return this != WITH_CONTENT_KEYS && this != RELEASED_WITH_CONTENT_KEYS;
    }
  }

  private static final int FINGERPRINT = 32;
  private static final int MOST_REASON = 300;
  private static final int DESCRIPTION = 1;
  private static final int EQUIVALENT = 2;
  private static final int RUN_KEYS = 3;
  private static final int UNSENT = 4;
  private static final long NO_TIME = Long.MIN_VALUE;
  private static final int TYPICAL_BYTES = 192;

  RequestRecord {
    if (!(outcome instanceof StoredOutcome.AtWork || outcome instanceof StoredOutcome.Open)) {
      description = Optional.empty();
      rerun = Rerun.WITH_CONTENT_KEYS;
    }
    // A record has room for one last byte, and a request that waits for an operator needs no mark.
    isUnsent = isUnsent && description.isPresent() && rerun != Rerun.WITH_RUN_KEYS_IF_ENABLED;
  }

  RequestRecord(
      Fingerprint fingerprint,
      StoredOutcome outcome,
      Optional<RequestDescription> description,
      Rerun rerun) {
    this(fingerprint, outcome, description, rerun, false);
  }

  RequestRecord(Fingerprint fingerprint, StoredOutcome outcome) {
    this(fingerprint, outcome, Optional.empty(), Rerun.WITH_CONTENT_KEYS);
  }

  Bytes encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(TYPICAL_BYTES);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(rerun.version);
      out.write(fingerprint.sum().toArray());
      write(out);
      if (description.isPresent()) {
        write(description.get(), out);
        if (fingerprint.equivalent().isPresent()) {
          out.writeByte(EQUIVALENT);
          out.write(fingerprint.equivalent().get().toArray());
        }
        if (rerun == Rerun.WITH_RUN_KEYS_IF_ENABLED) {
          out.writeByte(RUN_KEYS);
        } else if (isUnsent) {
          out.writeByte(UNSENT);
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  private void write(DataOutputStream out) throws IOException {
    switch (outcome) {
      case StoredOutcome.AtWork() -> out.writeByte(0);
      case StoredOutcome.Done(String codec, int version, Bytes result) -> {
        out.writeByte(1);
        out.writeUTF(codec);
        out.writeInt(version);
        out.write(result.toArray());
      }
      case StoredOutcome.TooLarge(long size) -> {
        out.writeByte(2);
        out.writeLong(size);
      }
      case StoredOutcome.FailedForGood(Failure failure) -> {
        out.writeByte(3);
        out.writeUTF(failure.type());
        out.writeUTF(failure.message());
      }
      case StoredOutcome.Open(String reason) -> {
        out.writeByte(4);
        out.writeUTF(reason.length() > MOST_REASON ? reason.substring(0, MOST_REASON) : reason);
      }
    }
  }

  private static void write(RequestDescription request, DataOutputStream out) throws IOException {
    out.writeByte(DESCRIPTION);
    out.writeUTF(request.scope().tenant());
    out.writeUTF(request.scope().operation());
    out.writeUTF(request.key().value());
    out.writeUTF(request.user());
    out.writeLong(request.started().map(Instant::toEpochMilli).orElse(NO_TIME));
  }

  /** The outcome stays in force even if what follows it is damaged, or of a later version. */
  private static Optional<RequestDescription> description(DataInputStream in) {
    try {
      if (in.read() != DESCRIPTION) {
        return Optional.empty();
      }
      IdempotencyScope scope = new IdempotencyScope(in.readUTF(), in.readUTF());
      IdempotencyKey key = new IdempotencyKey(in.readUTF());
      String user = in.readUTF();
      long millis = in.readLong();
      Optional<Instant> started =
          millis == NO_TIME ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
      return Optional.of(new RequestDescription(scope, key, user, started));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Reads a record.
   *
   * @throws IllegalStateException if the value is not a record of a known version
   */
  static RequestRecord decode(String key, Bytes value) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value.toArray()))) {
      int version = in.readUnsignedByte();
      Rerun rerun =
          Stream.of(Rerun.values())
              .filter(known -> known.version == version)
              .findFirst()
              .orElseThrow(() ->
                  new IllegalStateException(
                      "record '%s' has version %d, expected 1 to 5".formatted(key, version)));
      byte[] sum = new byte[FINGERPRINT];
      in.readFully(sum);
      Fingerprint fingerprint = Fingerprint.stored(Bytes.of(sum));
      StoredOutcome outcome = read(key, in);
      Optional<RequestDescription> description = description(in);
      if (in.available() > FINGERPRINT && in.read() == EQUIVALENT) {
        fingerprint = fingerprint.or(Fingerprint.stored(Bytes.of(in.readNBytes(FINGERPRINT))));
      }
      int mark = in.available() == 1 ? in.read() : 0;
      return new RequestRecord(
          fingerprint,
          outcome,
          description,
          mark == RUN_KEYS ? Rerun.WITH_RUN_KEYS_IF_ENABLED : rerun,
          mark == UNSENT);
    } catch (IOException broken) {
      throw new IllegalStateException(
          "record '%s' (%s) is truncated or corrupt".formatted(key, value), broken);
    }
  }

  private static StoredOutcome read(String key, DataInputStream in) throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case 0 -> new StoredOutcome.AtWork();
      case 1 -> new StoredOutcome.Done(in.readUTF(), in.readInt(), Bytes.of(in.readAllBytes()));
      case 2 -> new StoredOutcome.TooLarge(in.readLong());
      case 3 -> new StoredOutcome.FailedForGood(new Failure(in.readUTF(), in.readUTF()));
      case 4 -> new StoredOutcome.Open(in.readUTF());
      default ->
          throw new IllegalStateException(
              "record '%s' has kind %d, expected 0 to 4".formatted(key, kind));
    };
  }
}
