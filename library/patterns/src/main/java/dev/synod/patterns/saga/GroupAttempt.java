package dev.synod.patterns.saga;

import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.saga.StepFailure.UnsettledEffectException;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.work.Deadline;
import dev.synod.patterns.work.KeyedRequests;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.patterns.work.UnsafeRequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of the unfinished branches of a group, each in its own thread: of their actions, or
 * of their compensations.
 *
 * <p>Every attempt of an action receives its own copy of the data before the group, so a
 * participant sees the same request each time. A failure does not stop the other branches, because
 * an interrupt would turn a known outcome into an unknown one. The attempt ends when all branches
 * have returned. A branch that exceeds the step timeout is interrupted, and if it still has not
 * returned after a grace period, it is abandoned like the step of a process that lost its lease.
 *
 * <p>Only one thread at a time may use an instance.
 */
final class GroupAttempt<T> {

  private final SagaRunner<T> runner;
  private final Host host;
  private final Saga<T> saga;
  private final Step.Group<T> group;
  private final Progress start;
  private final Bytes input;
  private final long deadline;
  private final List<Branch> branches = new ArrayList<>();
  private boolean expired;
  private long abandonAt;

  /**
   * The end of an attempt.
   *
   * @param progress at the same position, with the results of the branches that have succeeded
   * @param failures the one that decides what happens next comes first
   */
  record Result(Progress progress, List<StepFailure> failures) {}

  private final class Branch {
    final int index;
    final Step.Single<T> step;
    final StuckSteps.Call call;
    Host.@Nullable Task thread;
    boolean late;
    volatile @Nullable T result;
    volatile @Nullable Throwable thrown;

    /** Whether the branch has failed without taking a key or making a call. */
    volatile boolean isUnsent;

    Branch(int index, StuckSteps stuck, String id) {
      this.index = index;
      this.step = group.branches().get(index);
      this.call = stuck.call(id, step.name(), start.phase().isForward());
    }

    void run(StepRun run, Map<String, String> context) {
      StepKey key = run.key();
      UnitOfWork own = UnitOfWork.NONE.attemptOf(run);
      KeyedRequests requests = own.requests().orElseThrow();
      requests.keys().lendTo(key, run.id());
      try {
        call.begin();
        Scope restored = DiagnosticContext.INSTALLED.restore(saga.name(), context);

        Scope unit = own.timingOutAt(new Deadline(host, deadline)).enter();
        try (restored;
            unit) {
          T data = decode(input);
          if (start.phase().isForward()) {
            data = step.run(saga.name(), data, key);
          } else {
            step.undo(saga.name(), data, key);
          }
          requests.requireNotStopped();
          LibraryStep.Kind.RETURNS.report(saga.name(), step.name());
          result = data;
        }
      } catch (Throwable failure) { // Errors count too: the step may have had its effect.
        isUnsent = requests.sealIfUnused();
        thrown = requests.decisiveFailure(failure);
      } finally {
        runner.endAttempt(requests);
        call.end();
      }
    }

    boolean joinUntil(long instant) throws InterruptedException {
      return thread == null || thread.joinUntil(instant);
    }

    void interrupt() {
      if (thread != null) {
        thread.interrupt();
      }
    }

    void timeOut() {
      if (thread != null) {
        thread.interrupt();
        call.timedOut(thread);
      }
    }

    StepFailure failure() {
      Throwable failure = Objects.requireNonNullElseGet(thrown, InterruptedException::new);
      return late && !(failure instanceof UnsafeRequestException)
          ? StepFailure.timeout(step.name(), saga.stepTimeout(), failure)
          : new StepFailure(step.name(), failure);
    }
  }

  /**
   * Starts the branches that have not finished.
   *
   * @param runs returns the run of the branch with a name
   */
  GroupAttempt(
      SagaRunner<T> runner,
      Saga<T> saga,
      Step.Group<T> group,
      String id,
      Progress start,
      Function<String, StepRun> runs) {
    this.runner = runner;
    this.host = runner.leases().host();
    this.saga = saga;
    this.group = group;
    this.start = start;
    this.input = start.group().before().orElse(start.data());
    this.deadline = host.nanoTime() + saga.stepTimeout().toNanos();
    Map<String, String> context = start.texts().context();
    for (int index : start.group().pending(group.branches().size())) {
      Branch branch = new Branch(index, runner.stuck, id);
      StepRun run = runs.apply(branch.step.name());
      branches.add(branch);
      try {
        branch.thread =
            runner.stuck.startThread("step " + run.key().text(), () -> branch.run(run, context));
      } catch (RuntimeException | Error noThread) {
        branch.thrown = noThread;
      }
    }
  }

  /**
   * Waits until each branch has returned or was abandoned.
   *
   * @param grace how long a branch may take to return after its timeout
   * @return empty if the calling thread's deadline passes first; another thread must then call this
   *     method again
   * @throws InterruptedException after passing the interrupt on to the branches; another thread
   *     must then call this method again
   */
  Optional<Result> await(Duration grace, Limits limits) throws InterruptedException {
    try {
      if (!expired) {
        if (outlastsCaller(deadline)) {
          return Optional.empty();
        }
        for (Branch branch : branches) {
          branch.late = !branch.joinUntil(deadline);
        }
        expired = true;
        abandonAt = host.nanoTime() + grace.toNanos();
        branches.stream().filter(branch -> branch.late).forEach(Branch::timeOut);
      }
      if (outlastsCaller(abandonAt)) {
        return Optional.empty();
      }
      for (Branch branch : branches) {
        branch.joinUntil(abandonAt);
      }
    } catch (InterruptedException interrupt) {
      branches.forEach(Branch::interrupt);
      throw interrupt;
    }
    return Optional.of(result(limits));
  }

  /**
   * Waits for the branches if the caller's deadline precedes an instant; true if one still runs.
   */
  private boolean outlastsCaller(long instant) throws InterruptedException {
    Optional<Long> due =
        UnitOfWork.current().callersDeadline().map(caller -> caller.nanosLeft() + host.nanoTime());
    if (due.isEmpty() || instant - due.get() <= 0) {
      return false;
    }
    for (Branch branch : branches) {
      if (!branch.joinUntil(due.get())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a branch of this attempt may have sent a request. */
  boolean mayHaveSent() {
    return branches.stream().anyMatch(branch -> !branch.isUnsent);
  }

  private Result result(Limits limits) {
    Progress progress = start;
    List<StepFailure> failures = new ArrayList<>();
    for (Branch branch : branches) {
      T result = branch.result;
      if (result == null) {
        failures.add(branch.failure());
        continue;
      }
      try {
        Progress next = start.phase().isForward() ? merged(progress, result, limits) : progress;
        progress = next.with(next.group().finishing(List.of(branch.index)));
      } catch (HandOverException lossy) {
        throw lossy;
      } catch (UnsettledEffectException unstorable) {
        failures.add(new StepFailure(branch.step.name(), unstorable));
      } catch (Throwable conflict) { // The merge function and the codec are application code.
        failures.add(new StepFailure(branch.step.name(), mergeFailure(progress, conflict)));
      }
    }
    if (failures.isEmpty()) {
      return new Result(progress, failures);
    }
    failures.sort(
        Comparator.comparing((StepFailure failure) -> !failure.needsOperator())
            .thenComparing(failure -> !failure.isPermanent()));
    GroupProgress marks =
        progress
            .group()
            .failing(group.names().indexOf(failures.getFirst().step()))
            .from(progress.data().equals(input) ? Optional.empty() : Optional.of(input));
    return new Result(progress.with(marks), failures);
  }

  private Progress merged(Progress progress, T result, Limits limits)
      throws UnsettledEffectException {
    T merged = group.merge().merge(decode(input), decode(progress), result);
    Objects.requireNonNull(merged, "the merge returned null");
    // One branch can move a record that another has removed, so all changes apply to the start.
    return SagaData.storable(() -> new SagaData<>(saga.codec(), start).replacedBy(merged), limits)
        .with(progress.group());
  }

  private Exception mergeFailure(Progress progress, Throwable conflict) {
    List<String> others = progress.group().done().stream().map(group.names()::get).toList();
    return new StepFailure.MergeFailedException(
        "cannot merge the result%s: %s"
            .formatted(
                others.isEmpty() ? "" : " with that of " + String.join(", ", others),
                Objects.requireNonNullElse(conflict.getMessage(), conflict.toString())),
        conflict);
  }

  private T decode(Progress progress) {
    return saga.codec().decode(progress.data(), progress.version());
  }

  private T decode(Bytes data) {
    return saga.codec().decode(data, start.version());
  }
}
