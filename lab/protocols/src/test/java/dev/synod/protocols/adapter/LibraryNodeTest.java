package dev.synod.protocols.adapter;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.LibraryMessage;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.testing.Large;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LibraryNodeTest {

  private static final long MILLI = 1_000_000;
  private static final NodeId SELF = new NodeId(0);
  private static final NodeId PEER = new NodeId(1);

  /** The library's second lasts 100 ms. */
  private static final Deployment DEPLOYMENT =
      new Deployment(List.of(SELF, PEER), List.of(), 100 * MILLI, 0);

  /** A library whose messages are the code that it runs. */
  private record Scripted(NodeEnvironment environment) implements Adapter {
    @Override
    public void received(NodeId from, Object message) {
      ((Script) message).run(environment);
    }

    @Override
    public void requested(Request request, Consumer<Response> reply) {
      reply.accept(new Response.Done());
    }

    @Override
    public String summary() {
      return "scripted";
    }
  }

  private interface Script {
    void run(NodeEnvironment environment);
  }

  private final LibraryNode node = started(0, List.of());
  private final NodeEnvironment environment = environment(node);
  private long nowNanos;

  private static LibraryNode started(long atNanos, List<JournalRecord> journal) {
    LibraryNode node = new LibraryNode(SELF, DEPLOYMENT, Duration.ofSeconds(1), Scripted::new);
    node.on(atNanos, new Event.Started(journal), effect -> {});
    return node;
  }

  private static NodeEnvironment environment(LibraryNode node) {
    return ((Scripted) node.adapter()).environment();
  }

  private List<Effect> on(Event event) {
    List<Effect> effects = new ArrayList<>();
    node.on(nowNanos, event, effects::add);
    return effects;
  }

  private List<Effect> run(Script script) {
    return on(new Event.Received(PEER, new LibraryMessage(script)));
  }

  private List<Effect> fire(List<Effect> before) {
    Effect.SetTimer timer = (Effect.SetTimer) before.getLast();
    nowNanos += timer.minimumNanos();
    return on(new Event.Fired(timer.timer()));
  }

  private static Effect sent(String message) {
    return new Effect.Send(PEER, new LibraryMessage(message));
  }

  @Test
  void flushDelaysLaterEffectsAndTasksUntilTheDiskResponds() {
    List<Effect> first =
        run(library -> {
          library.append("vote");
          library.send(PEER, "before");
          library.flush();
          library.send(PEER, "after");
          library.append("entry");
          library.flush();
          library.send(PEER, "last");
        });

    assertThat(first).hasSize(3).endsWith(sent("before"), Effect.Sync.SYNC);
    assertThat(on(new Event.Requested(7, new Request.OpenSession()))).isEmpty();
    assertThat(on(new Event.Flushed(1)))
        .hasSize(3)
        .startsWith(sent("after"))
        .endsWith(Effect.Sync.SYNC);
    assertThat(on(new Event.Flushed(2)))
        .containsExactly(sent("last"), new Effect.Reply(7, new Response.Done()));
  }

  @Test
  void restartedNodeReadsTheRecordsThatSurvived() {
    List<Effect> writes =
        run(library -> {
          library.replaceAll(List.of("snapshot"));
          library.append("entry");
        });
    List<JournalRecord> journal = new ArrayList<>(((Effect.Checkpoint) writes.get(0)).records());
    journal.add(((Effect.Append) writes.get(1)).record());

    assertThat(environment(started(5, journal)).recovered()).containsExactly("snapshot", "entry");
  }

  @Test
  void timersAndTheClockAreScaledAlike() {
    Instant start = environment.clock().instant();
    List<Effect> waiting =
        run(library -> {
          Future<?> unused =
              library.executor().schedule(() -> library.send(PEER, "late"), 3, SECONDS);
          unused = library.executor().schedule(() -> library.send(PEER, "soon"), 2, SECONDS);
        });

    List<Effect> second = fire(waiting);

    assertThat(second).hasSize(2).startsWith(sent("soon"));
    assertThat(nowNanos / MILLI).isEqualTo(200);
    assertThat(Duration.between(start, environment.clock().instant()).toMillis()).isEqualTo(2_000);
    assertThat(fire(second)).containsExactly(sent("late"));
    assertThat(environment.nanoTime() / MILLI).isEqualTo(3_000);
  }

  @Test
  void periodicTaskRepeatsUntilItIsCanceled() {
    List<Future<?>> ticks = new ArrayList<>();
    List<Effect> effects =
        run(library ->
            ticks.add(
                library
                    .executor()
                    .scheduleAtFixedRate(() -> library.send(PEER, "tick"), 1, 1, SECONDS)));

    effects = fire(fire(effects));
    assertThat(effects).startsWith(sent("tick"));
    run(library -> ticks.getFirst().cancel(true));

    assertThat(fire(effects)).isEmpty();
  }

  @Test
  void randomNumbersRepeatForTheSameStartAndDifferAfterARestart() {
    long first = environment.random().nextLong();

    assertThat(environment(started(0, List.of())).random().nextLong()).isEqualTo(first);
    assertThat(environment(started(1, List.of())).random().nextLong()).isNotEqualTo(first);
  }

  @Test
  void waitingForATaskFailsInsteadOfHanging() {
    run(library ->
        assertThatThrownBy(() -> library.executor().submit(() -> {}).get())
            .hasMessage("Future.get would block the node's only thread"));
  }

  @Test
  void executorRejectsTasksAfterAShutdown() {
    run(library -> library.executor().shutdown());

    assertThatThrownBy(() -> run(library -> library.executor().execute(() -> {})))
        .isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void callFromAnotherThreadFailsTheStepEvenIfThatThreadIgnoresIt() {
    Script escaping =
        library ->
            CompletableFuture.runAsync(
                    () -> library.send(PEER, "hello"), task -> new Thread(task).start())
                .exceptionally(ignored -> null)
                .join();

    assertThatThrownBy(() -> run(escaping))
        .hasMessage("n0 was called from a thread that the simulation does not control");
  }

  @Test
  @Large
  void taskThatResubmitsItselfForEverFailsTheStep() {
    assertThatThrownBy(() -> run(library -> again()))
        .hasMessage("a million tasks ran without time advancing");
  }

  private void again() {
    environment.executor().execute(this::again);
  }
}
