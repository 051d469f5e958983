package dev.synod.patterns.saga;

import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.saga.Saga.Kind;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One position in the definition of a saga. */
sealed interface Step<T> {

  /** The name in the stored definition, without the mark of its kind. */
  String name();

  Kind kind();

  /** The names that the application gave: one, or one for each branch. */
  default List<String> names() {
    return List.of(name());
  }

  /** The name in the stored definition. */
  default String stored() {
    return name() + kind().mark();
  }

  /** A wait for a signal, or a sleep. It has no action and nothing to compensate. */
  record Pause<T>(String name, Kind kind, Wait<T> until) implements Step<T> {

    @Override
    public String stored() {
      return name + until.mark() + kind.mark();
    }
  }

  /** An action, with its compensation if it has one. */
  record Single<T>(
      String name, Kind kind, StepAction<T> action, @Nullable Compensation<T> compensation)
      implements Step<T> {

    T run(String saga, T data, StepKey key) throws Exception {
      LibraryStep.Kind.RUNS_STEP.report(saga, name);
      return Objects.requireNonNull(action.run(data, key), "the action returned null");
    }

    void undo(String saga, T data, StepKey key) throws Exception {
      if (compensation != null) {
        LibraryStep.Kind.UNDOES_STEP.report(saga, name);
        compensation.undo(data, key);
      }
    }
  }

  /** At least two branches of one kind, which run concurrently. */
  record Group<T>(List<Single<T>> branches, ParallelSteps.Merge<T> merge) implements Step<T> {

    /**
     * Joins the names of the branches. No release before parallel steps accepts it in a name, so
     * none has a definition or a migration for a saga with a group.
     */
    static final String AND = "&";

    @Override
    public String name() {
      return String.join(AND, names());
    }

    @Override
    public Kind kind() {
      return branches.getFirst().kind();
    }

    @Override
    public List<String> names() {
      return branches.stream().map(Single::name).toList();
    }
  }
}
