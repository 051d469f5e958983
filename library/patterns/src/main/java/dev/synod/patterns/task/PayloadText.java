package dev.synod.patterns.task;

import dev.synod.patterns.idempotency.UntypedRecord;
import dev.synod.patterns.store.Bytes;
import java.util.HexFormat;

/** Shows a stored payload to an operator, without the application's types. */
final class PayloadText {

  private PayloadText() {}

  /** A corrupt payload is shown as well, because it can be the reason for a dead letter. */
  static String of(Bytes stored) {
    Envelope envelope;
    try {
      envelope = Envelope.decode(stored);
    } catch (IllegalArgumentException corrupt) {
      return raw(stored);
    }
    return UntypedRecord.text(envelope.codec(), envelope.body())
        .filter(text -> envelope.version() == 1) // Version 2 is JSON.
        .orElseGet(() -> raw(envelope.body()));
  }

  private static String raw(Bytes bytes) {
    String utf8 = bytes.toUtf8();
    if (Bytes.utf8(utf8).equals(bytes)) {
      return utf8;
    }
    StringBuilder text = new StringBuilder();
    for (byte each : bytes.toArray()) {
      if (each >= ' ' && each <= '~' && each != '\\') {
        text.append((char) each);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(each));
      }
    }
    return text.toString();
  }
}
