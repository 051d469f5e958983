package dev.synod.protocols.inner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Promise;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class InnerNodeTest {

  private static final NodeId OTHER = new NodeId(1);

  private record Note(String text) implements JournalRecord {}

  private record Question() implements Message {}

  private record Vow() implements Promise {}

  private enum Bell implements Timer {
    FIRST,
    SECOND
  }

  /** Emits what a test gives it, and keeps the events that it is told. */
  private static final class Puppet implements Node {
    private final List<Effect> next = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private boolean inStep;

    @Override
    public void on(long nowNanos, Event event, Consumer<? super Effect> effects) {
      assertThat(inStep).as("a step within a step").isFalse();
      inStep = true;
      events.add(event);
      List<Effect> now = List.copyOf(next);
      next.clear();
      now.forEach(effects);
      inStep = false;
    }

    @Override
    public String summary() {
      return "";
    }
  }

  /** An outer node that writes records of its own between those of the inner one. */
  private static final class Host implements InnerNode.Outer {
    private final List<Effect> done = new ArrayList<>();
    private final List<JournalRecord> own = new ArrayList<>();
    private final List<Response> answers = new ArrayList<>();
    private Runnable onAnswer = () -> {};
    private long writes;

    @Override
    public void carryOut(Effect effect) {
      done.add(effect);
      writes += effect instanceof Effect.Append || effect instanceof Effect.Checkpoint ? 1 : 0;
    }

    void write(String text) {
      own.add(new Note(text));
      carryOut(new Effect.Append(new Note(text)));
    }

    @Override
    public long writes() {
      return writes;
    }

    @Override
    public void answered(int group, long number, Response response) {
      answers.add(response);
      onAnswer.run();
    }

    @Override
    public List<JournalRecord> othersThan(int group) {
      return own;
    }
  }

  private final Puppet puppet = new Puppet();
  private final Host host = new Host();
  private final InnerNode inner = new InnerNode(7, 3, puppet, host);

  private void emit(Effect... effects) {
    puppet.next.addAll(List.of(effects));
    inner.received(0, OTHER, new Question());
  }

  private static JournalRecord inside(String text) {
    return new InnerRecord(7, new Note(text));
  }

  @Test
  void itStartsWithItsOwnRecords() {
    inner.start(
        0, List.of(new Note("outer"), inside("a"), new InnerRecord(8, new Note("b")), inside("c")));
    assertThat(puppet.events)
        .containsExactly(new Event.Started(List.of(new Note("a"), new Note("c"))));
    assertThat(inner.journal()).containsExactly(inside("a"), inside("c"));
  }

  @Test
  void itsWritesAreCountedApartFromOthers() {
    host.write("outer");
    emit(new Effect.Append(new Note("a")));
    host.write("outer");
    emit(new Effect.Append(new Note("b")), new Effect.Append(new Note("c")));
    puppet.events.clear();
    inner.flushed(0, 1);
    assertThat(puppet.events).isEmpty();
    inner.flushed(0, 3);
    inner.flushed(0, 5);
    assertThat(puppet.events).containsExactly(new Event.Flushed(1), new Event.Flushed(3));
  }

  @Test
  void aCheckpointKeepsTheRecordsOfOthers() {
    host.write("outer");
    emit(new Effect.Append(new Note("a")));
    emit(new Effect.Checkpoint(List.of(new Note("all"))));
    assertThat(host.done.getLast())
        .isEqualTo(new Effect.Checkpoint(List.of(new Note("outer"), inside("all"))));
    assertThat(inner.journal()).containsExactly(inside("all"));
  }

  @Test
  void aPromiseStaysAPromise() {
    emit(new Effect.Send(OTHER, new Vow()), new Effect.Send(OTHER, new Question()));
    assertThat(host.done)
        .containsExactly(
            new Effect.Send(OTHER, new InnerMessage.Promised(7, new Vow())),
            new Effect.Send(OTHER, new InnerMessage.Plain(7, new Question())));
    assertThat(new InnerMessage.Promised(7, new Vow())).isInstanceOf(Promise.class);
  }

  @Test
  void itsTimersFollowThoseOfTheOuterNode() {
    emit(new Effect.SetTimer(Bell.SECOND, 1, 2), new Effect.CancelTimer(Bell.FIRST));
    assertThat(host.done)
        .containsExactly(
            new Effect.SetTimer(new InnerTimer(7, Bell.SECOND, 4), 1, 2),
            new Effect.CancelTimer(new InnerTimer(7, Bell.FIRST, 3)));
  }

  @Test
  void itCanBeAskedAgainByWhoeverHearsItsAnswer() {
    host.onAnswer =
        () -> {
          if (host.answers.size() == 1) {
            puppet.next.add(new Effect.Reply(2, new Response.Done()));
            inner.ask(0, 2, new Request.OpenSession());
          }
        };
    puppet.next.add(new Effect.Reply(1, new Response.SessionOpened(5)));
    inner.ask(0, 1, new Request.OpenSession());
    assertThat(host.answers).containsExactly(new Response.SessionOpened(5), new Response.Done());
  }
}
