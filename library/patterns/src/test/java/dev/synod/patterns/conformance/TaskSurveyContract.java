package dev.synod.patterns.conformance;

import static dev.synod.patterns.queue.TaskSurvey.MAX_EXAMINED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.queue.TaskSurvey.BlockedKey;
import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.patterns.queue.TaskSurvey.Match;
import dev.synod.patterns.store.Bytes;
import dev.synod.testing.Integration;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a {@link TaskSurvey} finds, and what it admits to have left out. */
public interface TaskSurveyContract extends TaskStoreUnderTest {

  private TaskSurvey.Queue examined() {
    return store().survey().examine(List.of(QUEUE), 3).getFirst();
  }

  private static List<String> listed(Found<SurveyedTask> found) {
    return found.first().stream().map(SurveyedTask::id).toList();
  }

  private TaskLease running(NewTask task) {
    add(task);
    return claimOnly(task.id());
  }

  @Test
  default void aSurveyListsFailingRunningDelayedAndDeadTasks() {
    settle(new Settlement.Retry(running(task("failing")), LONG, "refused \u20ac"));
    settle(new Settlement.Postponed(running(task("postponed")), LONG));
    settle(new Settlement.Dead(running(task("dead")), false, "rejected"));
    finish(running(task("completed")));
    running(task("first"));
    store().annotate(QUEUE, running(task("stuck")), "ignored the interrupt");
    add(task("later", null, LONG.multipliedBy(3)), task("sooner", null, LONG), task("due"));

    TaskSurvey.Queue queue = examined();

    assertThat(queue.failing().first())
        .extracting(SurveyedTask::id, SurveyedTask::state, SurveyedTask::note)
        .containsExactly(
            tuple("failing", TaskState.WAITING, "refused \u20ac"),
            tuple("stuck", TaskState.RUNNING, "ignored the interrupt"));
    assertThat(queue.failing().first().getFirst().dueIn()).isBetween(LONG.dividedBy(2), LONG);
    assertThat(listed(queue.running())).containsExactly("first", "stuck");
    assertThat(listed(queue.delayed())).containsExactly("sooner", "later");
    assertThat(listed(queue.dead())).containsExactly("dead");
    assertThat(List.of(queue.failing(), queue.running(), queue.delayed(), queue.dead()))
        .allMatch(found -> found.isComplete() && found.count() == found.first().size());
    assertThat(queue.statistics().orElseThrow().dead()).isEqualTo(1);
    TaskSurvey.Load load = store().survey().loads().get(QUEUE);
    assertThat(load).extracting("failing", "isComplete").containsExactly(2L, true);
    assertThat(load.statistics()).extracting("backlog", "running").containsExactly(3L, 2L);
  }

  @Test
  default void aTaskFailsUntilItFinishesOrAnOperatorRetriesIt() {
    settle(new Settlement.Retry(running(task("a")), Duration.ZERO, "refused"));
    TaskLease second = awaitOnly("a").lease();
    assertThat(listed(examined().failing())).containsExactly("a");

    settle(new Settlement.Retry(second, LONG, "refused"));
    store().resolve(stored("a"), Resolution.RETRY, "retry by Ada; earlier: refused");

    assertThat(examined().failing()).isEqualTo(new Found<>(List.of(), 0, true));
  }

  @Test
  default void aRenewalDoesNotResetTheRunningTime() {
    add(task("a"));
    await("the task is old", () -> stored("a").age().toMillis() >= 100);
    TaskLease lease = claimOnly("a");
    await("the task has run for a while", () -> sinceClaim().toMillis() >= 50);

    renew(lease, LONG);

    assertThat(sinceClaim()).isBetween(Duration.ofMillis(50), stored("a").age().minusMillis(90));
  }

  private Duration sinceClaim() {
    return examined().running().first().getFirst().sinceClaim().orElseThrow();
  }

  @Test
  default void aKeyIsBlockedByADeadOrFailingHeadWithTasksBehindIt() {
    settle(new Settlement.Dead(running(task("dead", "d")), true, "rejected"));
    settle(new Settlement.Retry(running(task("failing", "f")), LONG, "refused"));
    settle(new Settlement.Retry(running(task("alone", "a")), LONG, "refused"));
    settle(new Settlement.Dead(running(task("passed", "p")), false, "rejected"));
    running(task("healthy", "h"));
    add(task("d1", "d"), task("f1", "f"), task("f2", "f"), task("h1", "h"), task("p1", "p"));
    claimOnly("p1");

    Found<BlockedKey> blocked = examined().blocked();

    assertThat(blocked.isComplete()).isTrue();
    assertThat(blocked.first())
        .extracting(key -> key.head().id(), BlockedKey::waiting, BlockedKey::isComplete)
        .containsExactly(tuple("failing", 2L, true), tuple("dead", 1L, true));
    assertThat(store().survey().examine(List.of(QUEUE), 1).getFirst().blocked().isComplete())
        .isFalse();
  }

  @Test
  default void aQueueIsUnattendedOnlyWhileNoWorkerTakesItsClaimableTasks() {
    assertThat(examined().unattended()).isZero();
    add(task("a", "key"), task("b", "key"));
    await("the queue is unattended", () -> examined().unattended().compareTo(SHORT) > 0);

    TaskLease head = claimOnly("a");
    assertThat(examined().unattended()).isZero();

    settle(new Settlement.Dead(head, true, "rejected"));
    assertThat(claimAll()).isEmpty();
    assertThat(examined().unattended()).isZero();
  }

  @Test
  default void aCompletionShowsThatAQueueHasAWorker() {
    add(task("a"), task("b"));
    await("the queue is unattended", () -> examined().unattended().toMillis() >= 100);

    finish(poll(1, LONG).claimed().getFirst().lease());

    assertThat(examined().unattended()).isLessThan(stored("b").age().minusMillis(90));
  }

  @Test
  default void anIdIsFoundInEveryQueueAndStateWithTheTaskInFrontOfIt() {
    String id = "it's 100% \ud83d\ude00";
    settle(new Settlement.Dead(running(task("head", "key")), true, "rejected"));
    add(task(id, "key"), new NewTask("other", id, "key", Bytes.EMPTY, Duration.ZERO));
    committed(connection -> store().cancel(connection, "other", id));
    TaskSurvey survey = store().survey();

    List<Match> matches = survey.find(List.of(QUEUE, "other", "empty"), id);

    assertThat(matches)
        .extracting(
            match -> match.task().queue(),
            match -> match.task().state(),
            match ->
                match.behind().filter(SurveyedTask::blocksKey).map(SurveyedTask::id).orElse(""))
        .containsExactly(
            tuple(QUEUE, TaskState.WAITING, "head"), tuple("other", TaskState.CANCELED, ""));
    assertThat(matches.getFirst().task().sinceClaim()).isEmpty();
    assertThat(survey.find(List.of(QUEUE), "it%")).isEmpty();
    assertThatIllegalArgumentException().isThrownBy(() -> survey.find(List.of(QUEUE), "\0"));
  }

  @Test
  @Integration
  default void aSurveyOfALongQueueFindsItsOldestFailureAndSaysThatItIsIncomplete() {
    settle(new Settlement.Retry(running(task("head", "key")), Duration.ZERO, "refused"));
    add(
        IntStream.rangeClosed(0, MAX_EXAMINED + 1)
            .mapToObj(number -> task("t" + number, "key"))
            .toArray(NewTask[]::new));

    TaskSurvey.Queue queue = examined();

    assertThat(listed(queue.failing())).containsExactly("head");
    assertThat(queue.failing().isComplete()).isFalse();
    assertThat(queue.statistics()).isEmpty();
    assertThat(queue.blocked().first().getFirst())
        .extracting(BlockedKey::waiting, BlockedKey::isComplete)
        .containsExactly((long) MAX_EXAMINED, false);
  }
}
