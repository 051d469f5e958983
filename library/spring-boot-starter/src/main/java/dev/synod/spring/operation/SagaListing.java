package dev.synod.spring.operation;

import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.SagaOperator.Summary;
import dev.synod.patterns.saga.SagaWait;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.spring.operation.Overview.OpenSaga;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The unfinished sagas, read in one scan. Waiting sagas have their own limit, because they are
 * normally the majority and would otherwise displace those that need attention.
 *
 * @param active the sagas that are not waiting
 * @param isComplete whether {@code active} and {@code unreadable} are complete
 * @param names the waiting sagas that were read, by name
 * @param isScanned whether all sagas were read
 */
record SagaListing(
    List<OpenSaga> active,
    List<String> unreadable,
    boolean isComplete,
    WaitingSagas waiting,
    Map<String, Count> names,
    boolean isScanned) {

  /** The number of sagas with one name, and the key of the first. */
  record Count(long sagas, String first) {
    Count plus(Count other) {
      return new Count(sagas + other.sagas, first);
    }
  }

  /**
   * The limits of a listing.
   *
   * @param active for the sagas that are not waiting, including unreadable ones
   * @param waiting for the waiting sagas that are listed
   * @param scanned for the unfinished sagas that are read
   */
  record Limits(int active, int waiting, int scanned) {}

  static SagaListing read(SagaOperator sagas, Limits limits) {
    List<OpenSaga> active = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    List<WaitingSagas.Saga> waiting = new ArrayList<>();
    Map<String, Count> names = new TreeMap<>();
    int most = limits.active();
    boolean allWaiting = true;
    Optional<String> after = Optional.of("");
    for (int scanned = 0;
        after.isPresent() && scanned < limits.scanned() && active.size() + unreadable.size() < most;
        scanned += most) {
      SagaOperator.Overview page = sagas.overview(after.get(), most);
      Summary summary = page.summary();
      for (Case each : summary.page().cases()) {
        SagaWait wait = page.waits().get(each.key());
        if (wait == null) {
          active.add(open(each, summary));
        } else if (waiting.size() < limits.waiting()) {
          waiting.add(waiting(each, wait, summary));
        } else {
          allWaiting = false;
        }
      }
      for (String key : page.waits().keySet()) {
        names.merge(key.split("/", 3)[1], new Count(1, key), Count::plus);
      }
      unreadable.addAll(summary.page().unreadable());
      after = summary.page().next();
    }
    return new SagaListing(
        active.stream().limit(most).toList(),
        unreadable.stream().limit(most).toList(),
        after.isEmpty() && active.size() <= most && unreadable.size() <= most,
        new WaitingSagas(waiting, after.isEmpty() && allWaiting),
        names,
        after.isEmpty());
  }

  /** Recovery counts only the names that its instance defines, so it overlooks a renamed saga. */
  List<StrandedSagas> undefined(Predicate<String> isDefined) {
    String reason =
        "this application defines no saga with this name; they continue only if another one does";
    List<StrandedSagas> groups = new ArrayList<>();
    names.forEach((name, count) -> {
      if (!isDefined.test(name)) {
        groups.add(
            new StrandedSagas(
                name, "", true, reason, count.sagas(), !isScanned, List.of(count.first())));
      }
    });
    return groups;
  }

  private static OpenSaga open(Case saga, Summary summary) {
    return new OpenSaga(
        saga.key(),
        Long.toString(saga.token()),
        saga.step(),
        saga.compensating(),
        summary.parked().contains(saga.key()),
        summary.cancellable().contains(saga.key()),
        saga.reason(),
        saga.interventions());
  }

  private static WaitingSagas.Saga waiting(Case saga, SagaWait wait, Summary summary) {
    return new WaitingSagas.Saga(
        saga.key(),
        Long.toString(saga.token()),
        saga.step(),
        summary.cancellable().contains(saga.key()),
        wait.signal().orElse(""),
        wait.deadline().map(Instant::toString).orElse(""),
        wait.fields(),
        saga.reason().equals(wait.describe()) ? "" : saga.reason());
  }
}
