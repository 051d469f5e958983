package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The definition of a saga: compensatable steps, followed by at most one pivot, followed by steps
 * that are retried until they succeed. Definitions are immutable; each method returns a new one.
 *
 * @param <T> the type of the data passed between steps
 */
public final class Saga<T> {

  /** The maximum number of steps in a saga. Each branch of a parallel group counts as one. */
  public static final int MAX_STEPS = 100;

  /**
   * The maximum number of steps in a saga.
   *
   * @deprecated use {@link #MAX_STEPS}
   */
  @Deprecated public static final int MOST_STEPS = MAX_STEPS;

  private static final Duration LONGEST_STEP = Duration.ofDays(1);

  /** What {@link StepGuard} remembers, less a month for retries and operators. */
  private static final Duration DEFAULT_WINDOW = StepGuard.KEPT.minusDays(30);

  private static final String WORD = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
  private static final Pattern NAME = Pattern.compile(WORD);
  private static final String GROUP = "%1$s((&%1$s)*|(#[0-9]+)?[?]|~)".formatted(WORD);
  private static final Pattern DEFINITION =
      Pattern.compile(
          "%2$s(,%2$s)*(,%1$s!)?(,%2$s[+])*|(%1$s!|%2$s[+])(,%2$s[+])*".formatted(WORD, GROUP));

  private final String name;
  private final ResultCodec<T> codec;
  private final List<Step<T>> steps;
  private final List<Migration<?, T>> migrations;
  private final Duration stepTimeout;
  private final int attempts;
  private final Duration window;

  /** How a failed step is handled. */
  enum Kind {
    /** It is compensated, with all steps before it. */
    COMPENSABLE(""),
    /**
     * If it refuses, all steps before it are compensated. Otherwise it is retried until its outcome
     * is known.
     */
    PIVOT("!"),
    /** It is retried until it succeeds. */
    RETRIABLE("+");

    private final String mark;

    Kind(String mark) {
      this.mark = mark;
    }

    /** The suffix of the stored name of a step. */
    String mark() {
      return mark;
    }
  }

  /**
   * The position of a running saga.
   *
   * @param step the step whose action or compensation may be in progress; for a parallel group, the
   *     names of all its branches, joined with {@code &}
   * @param data the saga's data after the last successful step
   */
  public record Position<T>(String step, T data) {}

  private Saga(
      String name,
      ResultCodec<T> codec,
      List<Step<T>> steps,
      List<Migration<?, T>> migrations,
      Duration stepTimeout,
      int attempts,
      Duration window) {
    this.name = name;
    this.codec = codec;
    this.steps = List.copyOf(steps);
    this.migrations = List.copyOf(migrations);
    this.stepTimeout = stepTimeout;
    this.attempts = attempts;
    this.window = window;
  }

  /**
   * Creates an empty saga definition whose data is a record.
   *
   * @param name the saga's name: 1 to 64 letters, digits, dots, underscores or hyphens
   * @param data the record type; see {@link ResultCodec#of} for the supported component types
   */
  public static <T extends Record> Saga<T> of(String name, Class<T> data) {
    return of(name, ResultCodec.of(data));
  }

  /** Creates an empty saga definition that serializes its data with the given codec. */
  public static <T> Saga<T> of(String name, ResultCodec<T> codec) {
    return new Saga<>(
        checked("saga", name), codec, List.of(), List.of(), LONGEST_STEP, 1, DEFAULT_WINDOW);
  }

  private static String checked(String what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "invalid %s name '%s': expected 1 to 64 letters, digits, '.', '_' or '-'"
              .formatted(what, name));
    }
    return name;
  }

  /**
   * Adds a compensatable step. If the action throws any exception, this step and all earlier steps
   * are compensated, because a failed action may still have taken effect. With {@link
   * #withForwardRecovery}, the action is retried first.
   *
   * @throws IllegalArgumentException if the previous step has no compensation
   */
  public Saga<T> step(String step, StepAction<T> action, Compensation<T> compensation) {
    return with(new Step.Single<>(step, Kind.COMPENSABLE, action, compensation));
  }

  /**
   * Adds the pivot, which is the first step that cannot be compensated. If the pivot throws {@link
   * StepRefusedException}, all earlier steps are compensated. After any other exception, it is
   * retried until its outcome is known.
   *
   * @throws IllegalArgumentException if the previous step has no compensation
   */
  public Saga<T> pivot(String step, StepAction<T> action) {
    return with(new Step.Single<>(step, Kind.PIVOT, action, null));
  }

  /** Adds a step that is retried until it succeeds. */
  public Saga<T> then(String step, StepAction<T> action) {
    return with(new Step.Single<>(step, Kind.RETRIABLE, action, null));
  }

  /**
   * Adds a group of steps that run concurrently, each in its own thread and with its own {@link
   * StepKey}. Each branch receives the data before the group. The saga continues with their merged
   * results when all have succeeded.
   *
   * <pre>{@code
   * .parallel(group -> group
   *     .step("hotel", hotels::book, hotels::cancel)
   *     .step("flight", flights::book, flights::cancel))
   * }</pre>
   *
   * <p>A failure takes effect when the other branches have returned or timed out. Then all branches
   * are compensated concurrently, or those that failed are retried.
   *
   * @param branches adds the branches to an empty group
   * @throws IllegalArgumentException if the group is empty, is compensatable and follows a step
   *     that is not, or lacks the {@linkplain ParallelSteps#mergeWith merge function} that a custom
   *     codec requires
   */
  public Saga<T> parallel(UnaryOperator<ParallelSteps<T>> branches) {
    return with(branches.apply(new ParallelSteps<>()).toStep(name, codec));
  }

  /**
   * Adds a step that waits for a {@linkplain Sagas#signal(String, String, Record) signal}, and
   * compensates the saga after the timeout. If a function of a wait throws an exception, the saga
   * is parked. These functions can be called more than once, so they must have no side effects.
   *
   * @param signal the name of the signal and of the step
   * @param timeout from zero to ten years; see {@link #withCompensationWindow}
   * @param merge returns the data with the signal's payload
   * @throws IllegalArgumentException if the previous step has no compensation
   */
  public <P extends Record> Saga<T> await(
      String signal, Class<P> payload, Duration timeout, BiFunction<T, P, T> merge) {
    return with(signal, Wait.forSignal(signal, payload, new Wait.After<>(timeout), merge));
  }

  /** Like {@link #await(String, Class, Duration, BiFunction)}, until a time in the data. */
  public <P extends Record> Saga<T> await(
      String signal, Class<P> payload, Function<T, Instant> deadline, BiFunction<T, P, T> merge) {
    return with(signal, Wait.forSignal(signal, payload, new Wait.At<>(deadline), merge));
  }

  /**
   * Adds a step that waits for a signal, and continues without it after the timeout. A later step
   * can wait for the same signal again, and is skipped if the signal has been received.
   *
   * @param onTimeout returns the data with which the saga continues after the timeout
   */
  public <P extends Record> Saga<T> await(
      String signal,
      Class<P> payload,
      Duration timeout,
      BiFunction<T, P, T> merge,
      UnaryOperator<T> onTimeout) {
    Wait<T> wait = Wait.forSignal(signal, payload, new Wait.After<>(timeout), merge);
    return with(signal, wait.orElse(onTimeout));
  }

  /** Adds a step that waits for a signal until a time in the data, and then continues. */
  public <P extends Record> Saga<T> await(
      String signal,
      Class<P> payload,
      Function<T, Instant> deadline,
      BiFunction<T, P, T> merge,
      UnaryOperator<T> onTimeout) {
    Wait<T> wait = Wait.forSignal(signal, payload, new Wait.At<>(deadline), merge);
    return with(signal, wait.orElse(onTimeout));
  }

  /** Adds a step that sleeps for up to ten years; see {@link #withCompensationWindow}. */
  public Saga<T> sleep(String step, Duration duration) {
    return with(step, Wait.sleep(new Wait.After<>(duration)));
  }

  /** Adds a step that sleeps until a time in the data, or not at all if that time has passed. */
  public Saga<T> sleep(String step, Function<T, Instant> until) {
    return with(step, Wait.sleep(new Wait.At<>(until)));
  }

  private Saga<T> with(String step, Wait<T> wait) {
    return with(waits().next(checked("step", step), wait));
  }

  private Saga<T> with(Step<T> step) {
    List<String> names = new ArrayList<>();
    steps.forEach(other -> names.addAll(other.names()));
    for (String added : step.names()) {
      String unique = step instanceof Step.Pause ? added : checked("step", added);
      if (names.contains(unique) || names.size() == MAX_STEPS) {
        throw new IllegalArgumentException(
            ("cannot add step '%s' to saga '%s': step names must be unique, and a"
                    + " saga can have at most %d steps")
                .formatted(added, name, MAX_STEPS));
      }
      names.add(added);
    }
    if (!steps.isEmpty()
        && steps.getLast().kind() != Kind.COMPENSABLE
        && step.kind() != Kind.RETRIABLE) {
      throw new IllegalArgumentException(
          ("step '%s' follows '%s', which cannot be compensated; add it with"
                  + " then(), so that it is retried until it succeeds")
              .formatted(step.name(), steps.getLast().name()));
    }
    List<Step<T>> longer = new ArrayList<>(steps);
    longer.add(step);
    return new Saga<>(name, codec, longer, migrations, stepTimeout, attempts, window);
  }

  /**
   * Migrates in-flight sagas from an earlier definition to this one when they are recovered. Every
   * compensatable step that may have run must exist in this definition under the same name. Sagas
   * that do not meet this condition are left unchanged and reported to the observer.
   *
   * @param earlier the earlier definition's step names, separated by commas, with {@code !} after
   *     the pivot and {@code +} after each step that is retried until it succeeds; the branches of
   *     a parallel group are joined with {@code &}, and the name of a wait is followed by {@code ?}
   *     if it awaits a signal and by {@code ~} if it sleeps
   * @param data the earlier definition's data type
   * @param migration maps a position in the earlier definition to a step of the same kind in this
   *     definition
   */
  public <S extends Record> Saga<T> replacing(
      String earlier, Class<S> data, Function<Position<S>, Position<T>> migration) {
    if (!DEFINITION.matcher(earlier).matches()) {
      throw new IllegalArgumentException(
          ("invalid earlier definition '%s': expected a step list such as"
                  + " 'reserve,charge,send!,thank+'")
              .formatted(earlier));
    }
    List<Migration<?, T>> more = new ArrayList<>(migrations);
    more.add(new Migration<>(earlier, ResultCodec.of(data), migration));
    return new Saga<>(name, codec, steps, more, stepTimeout, attempts, window);
  }

  /**
   * Sets the timeout for each action and compensation, which defaults to one day. A step that times
   * out is interrupted and treated as a failure with an unknown outcome. If it ignores the
   * interrupt, another process takes over the saga.
   *
   * @param limit the timeout; positive and at most one day
   */
  public Saga<T> withStepTimeout(Duration limit) {
    if (!limit.isPositive() || limit.compareTo(LONGEST_STEP) > 0) {
      throw new IllegalArgumentException(
          "saga '%s': the step timeout must be positive and at most %s, but was %s"
              .formatted(name, LONGEST_STEP, limit));
    }
    return new Saga<>(name, codec, steps, migrations, limit, attempts, window);
  }

  /**
   * Enables forward recovery, which retries compensatable steps after a failure or a crash. Retries
   * use the same {@link StepKey} and the backoff in {@link SagaOptions#backoff}. The saga is
   * compensated only if a step is rejected or exhausts its attempts. By default, any failure or
   * crash in a compensatable step triggers compensation.
   *
   * @param most the maximum number of attempts per step, at least 1. With the default backoff, 10
   *     attempts take about 40 seconds, 20 take about an hour, and 200 take about a day.
   */
  public Saga<T> withForwardRecovery(int most) {
    if (most < 1) {
      throw new IllegalArgumentException(
          "saga '%s': attempts must be at least 1, but was %d".formatted(name, most));
    }
    return new Saga<>(name, codec, steps, migrations, stepTimeout, most, window);
  }

  /**
   * Sets the maximum total duration of the waits between the first step and the pivot, which
   * defaults to 60 days. Raise it only if the participants can compensate a step that long after
   * its action; {@link StepGuard} forgets a step after 90 days.
   */
  public Saga<T> withCompensationWindow(Duration most) {
    if (most.isNegative()) {
      throw new IllegalArgumentException(
          "saga '%s': the compensation window must not be negative".formatted(name));
    }
    return new Saga<>(name, codec, steps, migrations, stepTimeout, attempts, most);
  }

  Duration compensationWindow() {
    return window;
  }

  WaitSteps<T> waits() {
    return new WaitSteps<>(name, steps);
  }

  /** Whether this definition, or one that it replaces, has a step that waits. */
  boolean needsQueues() {
    return WaitProgress.anyIn(definition())
        || migrations.stream().map(Migration::steps).anyMatch(WaitProgress::anyIn);
  }

  String name() {
    return name;
  }

  ResultCodec<T> codec() {
    return codec;
  }

  List<Step<T>> steps() {
    return steps;
  }

  Duration stepTimeout() {
    return stepTimeout;
  }

  /** How often a step with a compensation is tried before it is undone. */
  int attempts() {
    return attempts;
  }

  /** The stored form of the steps. Only a process with the same steps continues a running saga. */
  String definition() {
    return steps.stream().map(Step::stored).collect(Collectors.joining(","));
  }

  /** The migration from the definition of a running saga, if there is one. */
  Optional<Migration<?, T>> migration(Progress progress) {
    return migrations.stream()
        .filter(migration -> migration.steps().equals(progress.definition()))
        .findFirst();
  }
}
