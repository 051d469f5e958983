package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.RecordForm;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.idempotency.VersionedData;
import dev.synod.patterns.queue.NewTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The definition of a step that waits for a signal or sleeps.
 *
 * @param signal what the step waits for; empty if it sleeps
 * @param onTimeout the data with which the saga continues at the deadline; empty to compensate
 */
record Wait<T>(
    Deadline<T> deadline, Optional<Signal<T, ?>> signal, Optional<UnaryOperator<T>> onTimeout) {

  /** The suffix of the stored name of a step that waits for a signal. */
  static final String AWAIT_MARK = "?";

  /** The suffix of the stored name of a step that sleeps. */
  static final String SLEEP_MARK = "~";

  /** Separates the name of a signal from the number of a repeated wait for it. */
  static final String REPEAT_MARK = "#";

  /** When a wait ends. */
  sealed interface Deadline<T> {}

  /** A deadline relative to the start of the wait. */
  record After<T>(Duration delay) implements Deadline<T> {
    After {
      if (delay.isNegative() || delay.compareTo(NewTask.MAX_DELAY) > 0) {
        throw new IllegalArgumentException(
            "a saga can wait from 0 to %d days, but the wait was %s"
                .formatted(NewTask.MAX_DELAY.toDays(), delay));
      }
    }
  }

  /** A deadline that depends on the data. */
  record At<T>(Function<T, Instant> instant) implements Deadline<T> {}

  /** A signal, and how its payload changes the data. */
  record Signal<T, P extends Record>(
      String name, Class<P> type, ResultCodec<P> codec, BiFunction<T, P, T> merge) {

    SagaMessage.Signal message(String id, Object payload) {
      if (!type.isInstance(payload)) {
        throw new IllegalArgumentException(
            "signal '%s' has a payload of type %s, expected %s"
                .formatted(name, payload.getClass().getName(), type.getName()));
      }
      SagaMessage.Signal message =
          new SagaMessage.Signal(
              id, name, "", codec.version(), VersionedData.encode(codec, type.cast(payload)));
      payload(message); // A worker must be able to read it.
      return message;
    }

    P payload(SagaMessage.Signal message) {
      return codec.decode(message.payload(), message.version());
    }

    /** Why the signal needs another version; empty if this one can read all of its payload. */
    private Optional<String> obstacle(
        SagaMessage.Signal message, boolean foreign, VersionedData<T> data) {
      try {
        VersionedData<P> payload = new VersionedData<>(codec, message.payload(), message.version());
        // An operator fills in the form that was stored with the saga.
        VersionedData<?> origin = message.operator().isEmpty() ? payload : data;
        return payload
            .hidden()
            .filter(what -> !origin.isFromEarlierRelease())
            .map(what -> "signal '%s' has %s".formatted(name, what));
      } catch (IllegalArgumentException unreadable) {
        // An application can read what it has sent. An operator's payload may be simply invalid.
        return message.operator().isEmpty() || foreign
            ? Optional.of("signal '%s': %s".formatted(name, unreadable.getMessage()))
            : Optional.empty();
      }
    }

    /**
     * Returns the data with the payload, or throws {@link HandOverException}.
     *
     * @param offered the form that an operator would have filled in
     */
    T merged(VersionedData<T> data, SagaMessage.Signal message, Optional<RecordForm> offered) {
      obstacle(message, offered.filter(other -> !other.equals(form())).isPresent(), data)
          .ifPresent(reason -> {
            throw new HandOverException(reason);
          });
      return merge.apply(data.codec().decode(data.stored(), data.version()), payload(message));
    }

    RecordForm form() {
      return RecordForm.of(type);
    }
  }

  static <T> Wait<T> sleep(Deadline<T> deadline) {
    return new Wait<>(deadline, Optional.empty(), Optional.of(UnaryOperator.identity()));
  }

  static <T, P extends Record> Wait<T> forSignal(
      String name, Class<P> type, Deadline<T> deadline, BiFunction<T, P, T> merge) {
    Signal<T, P> signal = new Signal<>(name, type, ResultCodec.of(type), merge);
    return new Wait<>(deadline, Optional.of(signal), Optional.empty());
  }

  Wait<T> orElse(UnaryOperator<T> continuation) {
    return new Wait<>(deadline, signal, Optional.of(continuation));
  }

  /** Whether a later step can wait for the same signal. */
  boolean canBeRepeatedBy(Wait<T> later) {
    return onTimeout.isPresent() && signal.map(Signal::type).equals(later.signal.map(Signal::type));
  }

  String mark() {
    return signal.isPresent() ? AWAIT_MARK : SLEEP_MARK;
  }

  boolean isFor(String name) {
    return signal.filter(awaited -> awaited.name().equals(name)).isPresent();
  }

  /** Returns the time until the deadline, which is not negative. */
  Duration delay(T data, Optional<Instant> now) {
    return switch (deadline) {
      case After<T>(Duration delay) -> delay;
      case At<T>(Function<T, Instant> instant) -> {
        Instant end = Objects.requireNonNull(instant.apply(data), "the deadline is null");
        Instant start =
            now.orElseThrow(() -> new IllegalStateException("the host has no wall clock"));
        yield new After<T>(end.isAfter(start) ? Duration.between(start, end) : Duration.ZERO)
            .delay();
      }
    };
  }
}
