package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.idempotency.VersionMismatchException;
import dev.synod.patterns.idempotency.VersionedData;
import java.util.Optional;

/**
 * Warns once if a codec appears to ignore a part of a saga's data. This does not stop the saga,
 * because a correct codec can also encode one value in different ways, and an unknown component of
 * a nested record usually stays valid. In strict mode, a process leaves a saga to others if its
 * codec writes less than it has read.
 */
final class LossyCodecWarning {

  private final Host host;
  private volatile boolean warned;

  LossyCodecWarning(Host host) {
    this.host = host;
  }

  void check(Saga<?> saga, Progress progress) {
    if (!warned) {
      risk(new SagaData<>(saga.codec(), progress).stored())
          .ifPresent(risk -> {
            warned = true;
            host.report(
                "saga '%s' has fields that only another version knows".formatted(saga.name()),
                new VersionMismatchException(risk));
          });
    }
  }

  static String shrinking(ResultCodec<?> codec) {
    return "codec '%s' writes less than it has read, and may lose fields; increase its version()"
        .formatted(codec.id());
  }

  private static Optional<String> risk(VersionedData<?> data) {
    if (data.shrinks()) {
      return Optional.of(shrinking(data.codec()));
    }
    return data.hiddenInNestedValues()
        .map(what ->
            "a step that changes a nested record %s %s"
                .formatted(data.isFromEarlierRelease() ? "may discard" : "does not update", what));
  }
}
