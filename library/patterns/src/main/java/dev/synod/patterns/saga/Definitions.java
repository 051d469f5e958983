package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The definitions of one saga that a process knows.
 *
 * @param all the definitions, starting with the one for new sagas; at least one, all of the same
 *     name
 */
record Definitions<T>(List<Saga<T>> all) {

  Definitions {
    all = List.copyOf(all);
  }

  /** A saga in the definition with which it continues. */
  record Resolved<T>(Saga<T> saga, Progress progress, T data) {}

  /**
   * Checks and joins definitions.
   *
   * @param newest for new sagas
   */
  static <T> Definitions<T> of(Saga<T> newest, List<Saga<T>> earlier) {
    List<Saga<T>> all = new ArrayList<>(List.of(newest));
    all.addAll(earlier);
    for (Saga<T> one : all) {
      if (one.steps().isEmpty() || !one.name().equals(newest.name())) {
        throw new IllegalArgumentException(
            ("invalid definition of saga '%s' (%d steps): expected at least one step"
                    + " and the name '%s'")
                .formatted(one.name(), one.steps().size(), newest.name()));
      }
      one.waits().checkWindow(one.compensationWindow());
    }
    return new Definitions<>(all);
  }

  Saga<T> newest() {
    return all.getFirst();
  }

  /** Whether a saga that these definitions can continue has a step that waits. */
  boolean anyWait() {
    return all.stream().anyMatch(Saga::needsQueues);
  }

  /** The names of the signals of all definitions. */
  List<String> signals() {
    return all.stream()
        .map(saga -> Progress.sample(saga.definition(), Progress.Phase.FORWARD))
        .flatMap(progress -> progress.waits().signals().stream())
        .distinct()
        .toList();
  }

  /**
   * The signal with a name, preferably from a definition that expects this payload.
   *
   * @throws IllegalArgumentException if there is none
   */
  Wait.Signal<T, ?> signal(String name, Record payload) {
    Objects.requireNonNull(payload, "the payload is null");
    List<Wait.Signal<T, ?>> named = new ArrayList<>();
    all.forEach(saga -> saga.waits().signal(name).ifPresent(named::add));
    if (named.isEmpty()) {
      throw new IllegalArgumentException(
          "saga '%s' has no signal '%s', expected one of %s"
              .formatted(newest().name(), name, signals()));
    }
    return named.stream()
        .filter(signal -> signal.type().isInstance(payload))
        .findFirst()
        .orElse(named.getFirst());
  }

  /**
   * Finds the definition of a saga on which no process is working, and migrates it if necessary.
   *
   * @throws RuntimeException if this process cannot continue the saga
   */
  Resolved<T> resolve(Progress found) {
    reservation(found)
        .ifPresent(reason -> {
          throw new IllegalStateException(reason);
        });
    Saga<T> saga = next(found).orElseThrow();
    Progress progress = migration(found).map(known -> known.apply(found, saga)).orElse(found);
    return new Resolved<>(saga, progress, saga.codec().decode(progress.data(), progress.version()));
  }

  /** Whether both have one name, and neither can continue the other's new sagas. */
  boolean conflictWith(Definitions<?> other) {
    return newest().name().equals(other.newest().name())
        && !continues(other)
        && !other.continues(this);
  }

  private boolean continues(Definitions<?> other) {
    return next(Progress.sample(other.newest().definition(), Progress.Phase.FORWARD)).isPresent();
  }

  private Optional<Saga<T>> definition(Progress progress) {
    return all.stream().filter(saga -> saga.definition().equals(progress.definition())).findFirst();
  }

  /** Migrates to the newest definition, unless the original one is available. */
  Optional<Migration<?, T>> migration(Progress progress) {
    return definition(progress).isPresent() ? Optional.empty() : newest().migration(progress);
  }

  /** The definition with which a saga continues, if this process knows one. */
  Optional<Saga<T>> next(Progress progress) {
    return migration(progress).isPresent() ? Optional.of(newest()) : definition(progress);
  }

  /** The data of a saga that has ended. */
  T data(Progress progress) {
    Optional<Migration<?, T>> migration = migration(progress);
    ResultCodec<T> codec = definition(progress).orElse(newest()).codec();
    return migration.isPresent()
        ? migration.get().data(progress)
        : codec.decode(progress.data(), progress.version());
  }

  /** Why an unfinished saga is for other versions of the application; empty if it is not. */
  Optional<String> reservation(Progress progress) {
    return next(progress).isEmpty()
        ? Optional.of(
            "this process has no definition with the steps %s".formatted(progress.definition()))
        : definition(progress)
            .flatMap(saga -> new SagaData<>(saga.codec(), progress).reservation());
  }

  /** Why this process cannot read, migrate or continue an unfinished saga; empty if it can. */
  Optional<String> obstacle(Progress progress) {
    try {
      Optional<String> reserved = reservation(progress);
      if (reserved.isEmpty()) {
        resolve(progress);
      }
      return reserved;
    } catch (RuntimeException unreadable) {
      return Optional.of(
          Objects.requireNonNullElse(unreadable.getMessage(), unreadable.toString()));
    }
  }
}
