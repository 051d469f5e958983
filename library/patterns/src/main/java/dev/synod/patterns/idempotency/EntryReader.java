package dev.synod.patterns.idempotency;

import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import java.util.Optional;

/** Reads the outcome of a request from its entry. */
final class EntryReader {

  private EntryReader() {}

  /**
   * The outcome that a repetition gets.
   *
   * @return empty if the key is free: released, past its retention, or to be run again
   */
  static <T> Optional<Outcome<T>> outcome(Entry entry, ResultCodec<T> codec, Recovery recovery) {
    if (entry.released()) {
      return Optional.empty();
    }
    RequestRecord record = RequestRecord.decode(entry.key(), entry.value());
    StoredOutcome stored = record.outcome();
    if (record.rerun().isReleased()) {
      return Optional.empty();
    }
    if (record.rerun() == RequestRecord.Rerun.NEVER && stored instanceof StoredOutcome.Open open) {
      return Optional.of(new Outcome.Unresolved<>(open.reason()));
    }
    return switch (stored) {
      case StoredOutcome.AtWork() ->
          entry.held()
              ? Optional.of(new Outcome.InProgress<>(entry.leaseLeft()))
              : interrupted("the process running the request did not finish", recovery);
      case StoredOutcome.Open(String reason) -> interrupted(reason, recovery);
      case StoredOutcome.Done done ->
          whileKept(entry, new Outcome.Completed<>(decoded(entry.key(), done, codec), true));
      case StoredOutcome.TooLarge(long bytes) ->
          stored.equals(StoredOutcome.MARKED_DONE)
              ? Optional.of(new Outcome.ResultNotKept<>(bytes))
              : whileKept(entry, new Outcome.ResultNotKept<>(bytes));
      case StoredOutcome.FailedForGood(Failure failure) ->
          whileKept(entry, new Outcome.Failed<>(failure, true));
    };
  }

  private static <T> Optional<Outcome<T>> interrupted(String reason, Recovery recovery) {
    return switch (recovery) {
      case KEEP_UNRESOLVED -> Optional.of(new Outcome.Unresolved<>(reason));
      case RUN_AGAIN -> Optional.empty();
    };
  }

  /** A final outcome is held for its retention. */
  private static <T> Optional<Outcome<T>> whileKept(Entry entry, Outcome<T> outcome) {
    return entry.held() ? Optional.of(outcome) : Optional.empty();
  }

  private static <T> T decoded(String key, StoredOutcome.Done done, ResultCodec<T> codec) {
    if (!done.codec().equals(codec.id()) || done.version() > codec.version()) {
      throw new IllegalStateException(
          "record '%s' has format %s version %d, expected %s version %d or earlier"
              .formatted(key, done.codec(), done.version(), codec.id(), codec.version()));
    }
    Bytes result = done.result();
    try {
      return codec.decode(result, done.version());
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalStateException(
          "record '%s': cannot decode the stored result (%s)".formatted(key, result), unreadable);
    }
  }
}
