package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskOperator.Case;
import dev.synod.patterns.task.TaskOperator.Page;
import dev.synod.patterns.task.TaskOperator.Tally;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TaskOperatorTest {

  private static final TaskFilter DEAD = TaskFilter.deadLetters("mail");
  private static final TaskFilter WAITING = TaskFilter.of("mail", TaskState.WAITING);

  private final AtomicLong now = new AtomicLong();
  private final Host host =
      intercepted(Host.class, new JvmHost(), "nanoTime", ignored -> now.get());
  private final MemoryTaskStore store = new MemoryTaskStore(host);
  private final TaskOperator operator = new TaskOperator(store, host);

  record Mail(String to, List<Integer> pages) {}

  private interface Change {
    Object of(Object result) throws Exception;
  }

  private static <T> T intercepted(Class<T> type, T target, String name, Change change) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              Object result = method.invoke(target, arguments);
              return method.getName().equals(name) ? change.of(result) : result;
            }));
  }

  private void add(String id, @Nullable String key) throws Exception {
    add(id, key, Bytes.utf8(""));
  }

  private void add(String id, @Nullable String key, Bytes payload) throws Exception {
    NewTask task = new NewTask("mail", id, key, payload, Duration.ZERO);
    store.transaction(connection -> store.add(connection, List.of(task)));
  }

  private List<ClaimedTask> poll(List<Settlement> settlements, int limit) {
    return store
        .poll(new Poll("mail", settlements, List.of(), Duration.ofMinutes(1), limit, 0))
        .claimed();
  }

  private void failAll(String reason) {
    for (ClaimedTask task : poll(List.of(), Poll.MAX_TASKS)) {
      poll(List.of(new Settlement.Dead(task.lease(), true, reason)), 0);
    }
  }

  private Case find(String id) {
    return operator.find("mail", id).orElseThrow();
  }

  @Test
  void aDeadLetterBlocksItsKeyUntilItIsCanceled() throws Exception {
    add("first", "ann");
    add("second", "ann");
    add("unordered", null);
    failAll("no paper");

    assertThat(operator.queues()).containsExactly("mail");
    assertThat(operator.statistics("mail").dead()).isEqualTo(2);
    assertThat(operator.list(DEAD.blocking(), 0, 10).cases()).containsExactly(find("first"));
    assertThat(operator.blockerOf(find("second"))).contains(find("first"));

    assertThat(operator.cancel(find("first"), "bob:\nsent by hand")).isTrue();

    assertThat(find("first").state()).isEqualTo(TaskState.CANCELED);
    assertThat(find("first").note()).isEqualTo("cancel by bob: sent by hand; earlier: no paper");
    assertThat(operator.blockerOf(find("second"))).isEmpty();
    assertThat(poll(List.of(), 10)).extracting(t -> t.lease().id()).containsExactly("second");
  }

  @Test
  void anActionIsRejectedIfTheTaskHasChangedSinceItWasListed() throws Exception {
    add("17", null);
    failAll("no paper");
    Case listed = find("17");

    assertThat(operator.retry(listed, "ann: refilled")).isTrue();
    assertThat(operator.cancel(listed, "bob: too late")).isFalse();
    failAll("no ink");
    assertThat(operator.cancel(listed, "bob: too late")).isFalse();

    assertThat(find("17").note()).isEqualTo("no ink");
  }

  @Test
  void runningTasksAndAnonymousActionsAreRejected() throws Exception {
    add("17", null);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> operator.cancel(find("17"), " "))
        .withMessageContaining("name is required");
    poll(List.of(), 1);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> operator.retry(find("17"), "ann"))
        .withMessageContaining("cannot retry a running task");
  }

  @Test
  void pagesContinueWithoutGapsAndTheLastOneSaysSo() throws Exception {
    for (int id = 0; id < 120; id++) {
      add("task-" + id, null);
    }
    Page first = operator.list(WAITING, 0, 60);
    Page second = operator.list(WAITING, first.next().orElseThrow(), 60);

    assertThat(first.cases().getLast().id()).isEqualTo("task-59");
    assertThat(second.cases()).hasSize(60).first().isEqualTo(find("task-60"));
    assertThat(second.next()).isEmpty();
    assertThatIllegalArgumentException().isThrownBy(() -> operator.list(WAITING, 0, 0));
  }

  @Test
  void aSelectiveFilterEndsThePageAfterABoundedScan() throws Exception {
    for (int id = 0; id < TaskOperator.MAX_SCAN; id++) {
      add("task-" + id, null);
    }
    add("wanted", "ann");

    Page first = operator.list(WAITING.withKey("ann"), 0, 10);

    assertThat(first.cases()).isEmpty();
    assertThat(operator.list(WAITING.withKey("ann"), first.next().orElseThrow(), 10).cases())
        .containsExactly(find("wanted"));
  }

  @Test
  void aBulkActionAppliesToMatchingTasksUpToItsLimit() throws Exception {
    for (int id = 0; id < 70; id++) {
      add("task-" + id, null);
    }
    failAll("no paper");
    add("other", null);
    failAll("no ink");

    TaskFilter paper = DEAD.containing("paper");
    assertThat(operator.retryAll(paper, 60, "ann")).isEqualTo(new Tally(60, 0, false));
    assertThat(operator.retryAll(paper, 10, "ann")).isEqualTo(new Tally(10, 0, true));
    assertThat(operator.list(DEAD, 0, 10).cases()).containsExactly(find("other"));
  }

  @Test
  void aBulkActionSparesTasksThatAreAddedOrClaimedMeanwhile() throws Exception {
    for (int id = 0; id < 60; id++) {
      add("old-" + id, null);
    }
    AtomicInteger added = new AtomicInteger();
    Change busy =
        listed -> {
          now.addAndGet(1_000_000);
          poll(List.of(), added.get() == 0 ? 1 : 0);
          for (int each = 0; each < 50; each++) {
            add("new-" + added.incrementAndGet(), null);
          }
          return listed;
        };

    Tally tally =
        new TaskOperator(intercepted(TaskStore.class, store, "list", busy), host)
            .cancelAll(WAITING, Long.MAX_VALUE, "ann");

    assertThat(tally).isEqualTo(new Tally(59, 1, true));
    assertThat(operator.statistics("mail").backlog()).isEqualTo(added.get());
  }

  @Test
  void largePagesAreReadOnlyWhileThePayloadsAreSmall() throws Exception {
    for (int id = 0; id < 420; id++) {
      add("task-" + id, null, Bytes.of(new byte[id >= 50 && id < 150 ? 20_000 : 10]));
    }
    List<Integer> pages = new ArrayList<>();
    TaskOperator paged = operator.withPages(100, pages::add);

    assertThat(paged.list(WAITING, 0, 1_000).cases()).hasSize(420);
    assertThat(paged.cancelAll(WAITING, 1_000, "ann")).isEqualTo(new Tally(420, 0, true));
    assertThat(pages).containsExactly(50, 100, 50, 100, 100, 20, 50, 100, 50, 100, 100, 20);
  }

  @Test
  void aRepeatedStepCountsAChangeWhoseResponseWasLost() throws Exception {
    add("17", null);
    Change losesSuccess =
        resolved -> {
          if (resolved.equals(true)) {
            throw new StoreException("connection reset", true, null);
          }
          return resolved;
        };
    BulkAction action =
        new TaskOperator(intercepted(TaskStore.class, store, "resolve", losesSuccess), host)
            .begin(WAITING, Resolution.CANCEL, "ann");

    action.step();
    assertThatThrownBy(action::step).isInstanceOf(StoreException.class);
    assertThat(action.isInDoubt()).isTrue();
    action.step();

    assertThat(action.tally()).isEqualTo(new Tally(1, 0, true));
    assertThat(action.isInDoubt()).isFalse();
  }

  @Test
  void payloadsOfAnyFormatAreShownOnlyOnRequest() throws Exception {
    Mail mail = new Mail("ann \"at\" home", List.of(1, 2));
    add("record", null, Envelope.of(ResultCodec.of(Mail.class), mail, Map.of()).encode());
    add("text", null, Envelope.of(ResultCodec.text(), "Grüße", Map.of()).encode());
    add("corrupt", null, Bytes.of(new byte[] {-1, 'a', 0}));

    assertThat(find("record").toString()).doesNotContain("home");
    assertThat(operator.payload(find("record")))
        .contains("{to: \"ann \\\"at\\\" home\", pages: [1, 2]}");
    assertThat(operator.payload(find("text"))).contains("Grüße");
    assertThat(operator.payload(find("corrupt"))).contains("\\xffa\\x00");
  }

  @Test
  void runningTasksCanBeCanceledOnlyAfterTheirLeasesHaveExpired() throws Exception {
    for (String id : List.of("a", "b", "live")) {
      add(id, null);
    }
    poll(List.of(), 2);
    now.addAndGet(Duration.ofSeconds(30).toNanos());
    poll(List.of(), 1);
    now.addAndGet(Duration.ofSeconds(30).toNanos());

    assertThat(operator.cancel(find("a"), "ann")).isTrue();
    assertThat(operator.cancelAll(TaskFilter.of("mail", TaskState.RUNNING), 9, "ann"))
        .isEqualTo(new TaskOperator.Tally(1, 1, true));

    assertThat(find("b").state()).isEqualTo(TaskState.CANCELED);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> operator.cancel(find("live"), "ann"))
        .withMessageContaining("cannot cancel a running task until its lease expires, in 30 s");
  }
}
