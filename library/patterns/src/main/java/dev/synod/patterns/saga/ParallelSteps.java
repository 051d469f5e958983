package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A group of saga steps, called branches, that run concurrently; see {@link
 * Saga#parallel(UnaryOperator)}. Either all branches are compensatable, or all are retried until
 * they succeed. Groups are immutable; each method returns a new one.
 *
 * @param <T> the type of the saga's data
 */
public final class ParallelSteps<T> {

  private final List<Step.Single<T>> branches;
  private final @Nullable Merge<T> merge;

  /**
   * Adds the result of one branch to the results of the others. The branches are merged in the
   * order in which they are found to have succeeded, so the result must not depend on that order.
   *
   * @param <T> the type of the saga's data
   */
  @FunctionalInterface
  public interface Merge<T> {

    /**
     * Returns {@code merged} with the changes that lead from {@code before} to {@code result}. An
     * exception is a permanent failure of the branch.
     *
     * @param before the data that every branch received
     * @param merged the data with the changes of the branches that were merged earlier
     * @param result the data that the branch returned
     */
    T merge(T before, T merged, T result);
  }

  ParallelSteps() {
    this(List.of(), null);
  }

  private ParallelSteps(List<Step.Single<T>> branches, @Nullable Merge<T> merge) {
    this.branches = List.copyOf(branches);
    this.merge = merge;
  }

  /**
   * Adds a compensatable branch.
   *
   * @throws IllegalArgumentException if the group has a branch without a compensation
   */
  public ParallelSteps<T> step(String step, StepAction<T> action, Compensation<T> compensation) {
    return with(new Step.Single<>(step, Saga.Kind.COMPENSABLE, action, compensation));
  }

  /**
   * Adds a branch that is retried until it succeeds.
   *
   * @throws IllegalArgumentException if the group has a compensatable branch
   */
  public ParallelSteps<T> then(String step, StepAction<T> action) {
    return with(new Step.Single<>(step, Saga.Kind.RETRIABLE, action, null));
  }

  /**
   * Sets the function that merges the results of the branches, which a saga with a custom codec
   * requires. By default, records are merged by component, and a branch fails if another one has
   * changed the same component, unless both have set it to the same boolean, enum or string.
   */
  public ParallelSteps<T> mergeWith(Merge<T> function) {
    return new ParallelSteps<>(branches, function);
  }

  private ParallelSteps<T> with(Step.Single<T> branch) {
    if (!branches.isEmpty() && branches.getFirst().kind() != branch.kind()) {
      throw new IllegalArgumentException(
          ("steps '%s' and '%s' cannot run in parallel, because only one of them can be"
                  + " compensated; add all steps of a group with step(), or all with then()")
              .formatted(branches.getFirst().name(), branch.name()));
    }
    List<Step.Single<T>> more = new ArrayList<>(branches);
    more.add(branch);
    return new ParallelSteps<>(more, merge);
  }

  /** Returns the group as one step of a saga. A group with one branch is an ordinary step. */
  Step<T> toStep(String saga, ResultCodec<T> codec) {
    if (branches.isEmpty()) {
      throw new IllegalArgumentException(
          ("saga '%s': a parallel group has no steps; return the result of the"
                  + " last call to step() or then()")
              .formatted(saga));
    }
    if (branches.size() == 1) {
      return branches.getFirst();
    }
    if (merge == null && !ComponentMerge.supports(codec)) {
      throw new IllegalArgumentException(
          ("saga '%s' has the custom codec '%s', so the results of its parallel steps cannot be"
                  + " merged by record component; specify a function with mergeWith()")
              .formatted(saga, codec.id()));
    }
    return new Step.Group<>(branches, merge == null ? new ComponentMerge<>() : merge);
  }
}
