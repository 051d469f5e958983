package dev.synod.patterns.saga;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;

/** What other processes write. */
final class TakeOver {

  private TakeOver() {}

  /** Takes a saga over as it is. */
  static Operation of(CoordinationStore store, String id) {
    Entry entry = store.read("saga/checkout/" + id).orElseThrow();
    return new Operation(
        entry.key(),
        new Nonce(1, 1),
        new Guard.Revision(entry.revision()),
        SagaRunner.put(Limits.STANDARD, Shop.OPTIONS, Progress.decode(entry.key(), entry.value())));
  }

  /** Begins a saga, and does not go on. */
  static <T> Operation begin(String id, Saga<T> saga, T data) {
    return new Operation(
        "saga/checkout/" + id,
        new Nonce(2, 2),
        Guard.absent(),
        SagaRunner.put(Limits.STANDARD, Shop.OPTIONS, Progress.begin(saga, data)));
  }
}
