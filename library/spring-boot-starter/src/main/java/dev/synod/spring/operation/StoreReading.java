package dev.synod.spring.operation;

import static dev.synod.spring.operation.Problem.counted;

import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.saga.StrandedSagas;
import dev.synod.spring.operation.Overview.OpenRequest;
import dev.synod.spring.operation.Overview.OpenSaga;
import dev.synod.spring.operation.Problem.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of the coordination store.
 *
 * @param overview as an operator sees it, without a user
 * @param hasAllCases whether all unresolved requests and unfinished sagas were read
 */
record StoreReading(
    Overview overview, WaitingSagas waiting, List<StrandedSagas> stranded, boolean hasAllCases) {

  /** Returns the stand-in for a store that has not been read. */
  static StoreReading missing(String store) {
    Overview nothing =
        new Overview(
            store, "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false);
    return new StoreReading(nothing, new WaitingSagas(List.of(), false), List.of(), true);
  }

  Overview overviewFor(String user, boolean isOperator) {
    return new Overview(
        overview.store(),
        user,
        overview.locks(),
        overview.jobs(),
        overview.leaders(),
        overview.requests().stream().map(each -> isOperator ? each : redacted(each)).toList(),
        overview.sagas(),
        overview.unreadable(),
        overview.isComplete());
  }

  private static OpenRequest redacted(OpenRequest open) {
    return new OpenRequest(
        open.key(), open.token(), open.reason(), open.operation(), open.started(), "", "", "");
  }

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    for (StrandedSagas group : stranded) {
      String summary = counted(group.count(), !group.stillCounting(), "stranded saga");
      found.add(
          new Problem(Kind.STRANDED_SAGAS, group.saga(), group.count(), summary, group.reason()));
    }
    List<String> parked =
        overview.sagas().stream()
            .filter(OpenSaga::isParked)
            .map(saga -> saga.key().substring(SagaNames.PREFIX.length()) + ": " + saga.reason())
            .toList();
    List<String> requests = overview.requests().stream().map(OpenRequest::reason).toList();
    add(found, Kind.PARKED_SAGAS, "failed saga", parked);
    add(found, Kind.UNRESOLVED_REQUESTS, "unresolved request", requests);
    add(found, Kind.UNREADABLE_ENTRIES, "unreadable entry", overview.unreadable());
    return found;
  }

  private void add(List<Problem> found, Kind kind, String noun, List<String> examples) {
    if (!examples.isEmpty()) {
      String summary = counted(examples.size(), hasAllCases, noun);
      found.add(new Problem(kind, "", examples.size(), summary, examples.getFirst()));
    }
  }
}
