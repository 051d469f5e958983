package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.saga.Saga.Kind;
import dev.synod.patterns.saga.Saga.Position;
import dev.synod.patterns.store.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A migration from an earlier definition to its replacement. It checks the function of the
 * application: every effect must still have its compensation, and no pivot may run twice.
 *
 * @param steps of the earlier definition, in the stored form
 */
record Migration<S, T>(
    String steps, ResultCodec<S> codec, Function<Position<S>, Position<T>> function) {

  private Position<T> position(Progress old, Bytes data) {
    String step = old.steps().get(old.index());
    return function.apply(new Position<>(step, codec.decode(data, old.version())));
  }

  /** Migrates the data of a saga that has ended. */
  T data(Progress old) {
    return position(old, old.data()).data();
  }

  /**
   * Migrates a running saga.
   *
   * @throws IllegalArgumentException if it cannot continue at that step
   */
  Progress apply(Progress old, Saga<T> saga) {
    Position<T> next = position(old, old.data());
    int index = indexOf(next.step(), saga);
    Kind kind = old.kind(old.index());
    boolean fits =
        index >= 0
            && saga.steps().get(index).kind() == kind
            && (kind != Kind.PIVOT || next.step().equals(old.step()));
    if (!fits) {
      throw new IllegalArgumentException(
          ("cannot migrate from step '%s' to '%s': expected an existing step of"
                  + " the same kind, and the same name for a pivot")
              .formatted(old.step(), next.step()));
    }
    for (int done = 0; done <= old.index() && kind != Kind.RETRIABLE; done++) {
      for (String name : effects(old, done)) {
        int here = indexOf(name, saga);
        if (here < 0 || here > index || saga.steps().get(here).kind() != old.kind(done)) {
          throw new IllegalArgumentException(
              ("cannot migrate: step '%s' may have run, so the new definition needs a"
                      + " step with that name at or before '%s' to compensate it")
                  .formatted(name, next.step()));
        }
      }
    }
    checkPendingBranches(old, saga, index);
    Progress migrated = converted(old.within(saga.definition(), index), saga, next.data());
    checkWait(old, migrated);
    if (kind == Kind.RETRIABLE && old.run().id().isPresent()) {
      migrated = migrated.with(keepingKeys(old, saga, index));
    }
    return saga.steps().get(index) instanceof Step.Group<T> group
        ? migrated.with(groupProgress(old, saga, group))
        : migrated;
  }

  /** Returns the run in which a renamed step, whose request may have arrived, keeps its keys. */
  private static StoredRun keepingKeys(Progress old, Saga<?> saga, int index) {
    List<String> known =
        IntStream.range(0, old.steps().size())
            .mapToObj(old::branches)
            .flatMap(List::stream)
            .toList();
    List<String> removed =
        effects(old, old.index()).stream().filter(name -> indexOf(name, saga) < 0).toList();
    List<String> added =
        saga.steps().get(index).names().stream().filter(name -> !known.contains(name)).toList();
    List<String> later =
        saga.steps().stream().skip(index + 1L).flatMap(step -> step.names().stream()).toList();
    if (later.stream().anyMatch(effects(old, old.index())::contains)) {
      throw new IllegalArgumentException(
          ("cannot migrate: '%s' may have run, and would later count as a first attempt; continue"
                  + " at that step")
              .formatted(old.step()));
    }
    if (!removed.isEmpty() && !known.containsAll(later)) {
      throw new IllegalArgumentException(
          ("cannot migrate: %s may have run, and which new step must keep the idempotency keys is"
                  + " unknown; rename steps in one migration, and add steps in another")
              .formatted(removed));
    }
    if (removed.isEmpty() || added.isEmpty()) {
      return old.run();
    }
    if (removed.size() > 1 || added.size() > 1) {
      throw new IllegalArgumentException(
          ("cannot migrate: %s may have run, and which of %s must keep their idempotency keys is"
                  + " unknown; rename one parallel step in each migration")
              .formatted(removed, added));
    }
    return old.run().renaming(removed.getFirst(), added.getFirst());
  }

  /** If the record type changes, the application's function alone decides what is kept. */
  private Progress converted(Progress old, Saga<T> saga, T data) {
    return codec.equals(saga.codec())
        ? new SagaData<>(saga.codec(), old).replacedBy(data)
        : old.with(saga.codec(), data);
  }

  /** The names of the actions of a step. A wait has none, so a definition can drop it. */
  private static List<String> effects(Progress old, int step) {
    return old.waits().isWait(step) ? List.of() : old.branches(step);
  }

  /** The timer and the signal of a wait that has begun must mean the same after the migration. */
  private static void checkWait(Progress old, Progress migrated) {
    boolean same =
        migrated.waits().isAtWait()
            && migrated.waits().signal(migrated.index()).equals(old.waits().signal(old.index()));
    if (old.waits().current().isPresent() && !same) {
      throw new IllegalArgumentException(
          "cannot migrate from the wait '%s' to '%s': expected %s"
              .formatted(
                  old.step(),
                  migrated.step(),
                  old.waits().signal(old.index()).isPresent()
                      ? "a wait for the same signal"
                      : "a sleep"));
    }
  }

  /** The position of a step, of a group, or of the group with a branch; -1 if there is none. */
  private static int indexOf(String name, Saga<?> saga) {
    for (int index = 0; index < saga.steps().size(); index++) {
      Step<?> step = saga.steps().get(index);
      if (step.name().equals(name) || step.names().contains(name)) {
        return index;
      }
    }
    return -1;
  }

  /** A saga must not complete without a branch that both definitions have. */
  private static void checkPendingBranches(Progress old, Saga<?> saga, int index) {
    List<String> branches = old.branches(old.index());
    if (branches.size() == 1 || !old.phase().isForward()) {
      return;
    }
    for (int pending : old.group().pending(branches.size())) {
      int here = indexOf(branches.get(pending), saga);
      if (here >= 0 && here < index) {
        throw new IllegalArgumentException(
            "cannot migrate: step '%s' has not finished, and continuing at '%s' would skip it"
                .formatted(branches.get(pending), saga.steps().get(index).name()));
      }
    }
  }

  /** The branches of the new group that have finished under the earlier definition. */
  private GroupProgress groupProgress(Progress old, Saga<T> saga, Step.Group<T> group) {
    List<String> finished = new ArrayList<>();
    for (int step = 0; step < old.index() && old.phase().isForward(); step++) {
      finished.addAll(old.branches(step));
    }
    old.group().done().forEach(branch -> finished.add(old.branches(old.index()).get(branch)));
    List<Integer> done =
        finished.stream().map(group.names()::indexOf).filter(branch -> branch >= 0).toList();
    Optional<Bytes> before =
        old.group()
            .before()
            .map(data ->
                converted(old.holding(old.version(), data), saga, position(old, data).data())
                    .data());
    return GroupProgress.NONE.finishing(done).from(before);
  }

  /**
   * Checks the steps after the current one whose start the store may have lost.
   *
   * @param last the last step that may have had an effect
   * @throws IllegalArgumentException if the new definition cannot undo one of them
   */
  static void checkLaterSteps(Progress old, int last, Saga<?> saga) {
    for (int step = old.index() + 1; step <= last; step++) {
      for (String name : effects(old, step)) {
        int here = indexOf(name, saga);
        if (here < 0 || saga.steps().get(here).kind() != Kind.COMPENSABLE) {
          throw new IllegalArgumentException(
              ("cannot migrate: step '%s' may have run, so the new definition needs a"
                      + " step with that name to compensate it")
                  .formatted(name));
        }
      }
    }
  }
}
