package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.VersionMismatchException;

/**
 * Warns once if a custom codec appears to ignore a part of a saga's data. This does not stop the
 * saga, because a correct codec can also encode one value in different ways.
 */
final class LossyCodecWarning {

  private final Host host;
  private volatile boolean warned;

  LossyCodecWarning(Host host) {
    this.host = host;
  }

  void check(Saga<?> saga, Progress progress) {
    if (!warned && new SagaData<>(saga.codec(), progress).stored().shrinks()) {
      warned = true;
      host.report(
          "saga '%s' may lose fields that another version has written".formatted(saga.name()),
          new VersionMismatchException(
              "codec '%s' writes less than it has read; increase its version()"
                  .formatted(saga.codec().id())));
    }
  }
}
