package dev.synod.simulator;

import static dev.synod.simulator.ScriptedProtocol.MILLI;
import static dev.synod.simulator.ScriptedProtocol.N0;
import static dev.synod.simulator.ScriptedProtocol.N1;
import static dev.synod.simulator.ScriptedProtocol.N2;
import static dev.synod.simulator.ScriptedProtocol.send;
import static dev.synod.simulator.ScriptedProtocol.timer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.simulator.ScriptedProtocol.Alarm;
import dev.synod.simulator.ScriptedProtocol.Rooms;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.FaultSchedule;
import dev.synod.simulator.network.Network;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that lie, and clients that compare answers. Messages take one millisecond. */
class WorldLiesTest {

  /** n0 tells itself and n1 a number each ten milliseconds, from a first one on. */
  private static ScriptedProtocol counting(int first) {
    int[] next = {first};
    return new ScriptedProtocol((self, event, effects) -> {
      if (self.equals(N0) && !(event instanceof Event.Received)) {
        effects.accept(send(N0, next[0]));
        effects.accept(send(N1, next[0]++));
        effects.accept(timer(Alarm.FIRST, 10 * MILLI));
      }
    });
  }

  private static Fault.Lie lie(NodeId node, FaultKind kind, long fromNanos, long untilNanos) {
    return new Fault.Lie(fromNanos, untilNanos, node, kind, 1_000_000);
  }

  @Test
  void aLiarTellsOthersOtherThingsThanItself() {
    ScriptedProtocol protocol = counting(1);
    World world = protocol.world(2, lie(N0, FaultKind.EQUIVOCATION, 5 * MILLI, 25 * MILLI));
    world.runUntil(35 * MILLI);
    assertThat(protocol.received(N0)).containsExactly(1, 2, 3, 4);
    assertThat(protocol.received(N1)).containsExactly(1, 102, 103, 4);
    assertThat(world.faultCounts().of(FaultKind.EQUIVOCATION)).isEqualTo(2);
  }

  @Test
  void itGoesOnWhenAllElseHeals() {
    ScriptedProtocol protocol = counting(1);
    Fault silent = lie(N0, FaultKind.WITHHOLDING, 5 * MILLI, Fault.UNTIL_HEALED);
    protocol
        .world(2, Network.CALM, new FaultSchedule(List.of(silent), 10 * MILLI))
        .runUntil(100 * MILLI);
    assertThat(protocol.received(N1)).containsExactly(1);
  }

  @Test
  void oldMessagesComeBesideNewOnes() {
    ScriptedProtocol protocol = counting(1);
    protocol.world(2, lie(N0, FaultKind.REPLAY, 0, Fault.UNTIL_HEALED)).runUntil(100 * MILLI);
    assertThat(protocol.received(N1)).contains(1, 2, 3, 4, 5, 6, 7, 8, 9, 10).hasSize(19);
  }

  @Test
  void aCensorTakesNoNoteOfWhatItReceives() {
    ScriptedProtocol protocol = counting(1);
    World world = protocol.world(2, lie(N1, FaultKind.CENSORSHIP, 5 * MILLI, 25 * MILLI));
    world.runUntil(35 * MILLI);
    assertThat(protocol.received(N1)).containsExactly(1, 4);
    assertThat(world.faultCounts().of(FaultKind.CENSORSHIP)).isEqualTo(2);
  }

  @Test
  void nobodyAsksInWhatStateALiarIs() {
    World honest = counting(1313).world(2);
    honest.runUntil(5 * MILLI);
    assertThat(honest.violation()).isNotNull();

    // n1 is honest too, but hears another number
    World lying = counting(1313).world(2, lie(N0, FaultKind.EQUIVOCATION, 0, Fault.UNTIL_HEALED));
    lying.runUntil(5 * MILLI);
    assertThat(lying.violation()).isNull();
  }

  /** Asks once, and keeps what it is told. */
  private static final class Asking implements Client {
    private final List<Response> told = new ArrayList<>();

    @Override
    public void start(ClientPort port) {
      port.ask(N0, 7, new Request.OpenSession());
    }

    @Override
    public void answered(NodeId from, long ticket, Response response, ClientPort port) {
      assertThat(ticket).isEqualTo(7);
      told.add(response);
    }

    @Override
    public void woken(int timer, ClientPort port) {}
  }

  /** Three nodes answer yes; a client believes two. */
  private static List<Response> told(Fault... faults) {
    ScriptedProtocol protocol =
        new ScriptedProtocol((self, event, effects) -> {
          if (event instanceof Event.Requested(long ticket, Request request)) {
            effects.accept(new Effect.Reply(ticket, new Response.Answered(Value.TRUE, 1)));
            effects.accept(new Effect.Reply(ticket, new Response.Answered(Value.TRUE, 1)));
          }
        });
    protocol.equalAnswers(2);
    Asking client = new Asking();
    FaultSchedule schedule = new FaultSchedule(List.of(faults), MILLI);
    World world =
        protocol.world(3, Network.CALM, schedule, new WorldSpec.ClientSpec(Rooms.ROOM, client));
    world.runUntil(100 * MILLI);
    assertThat(protocol.seen(N0, Event.Requested.class))
        .isEqualTo(protocol.seen(N2, Event.Requested.class));
    return client.told;
  }

  @Test
  void aClientHearsOnceWhatEnoughNodesAnswer() {
    Response truth = new Response.Answered(Value.TRUE, 1);
    assertThat(told()).containsExactly(truth);
    assertThat(told(lie(N0, FaultKind.FALSE_ANSWER, 0, Fault.UNTIL_HEALED))).containsExactly(truth);
  }

  @Test
  void moreLiarsDeceiveIt() {
    assertThat(
            told(
                lie(N0, FaultKind.FALSE_ANSWER, 0, Fault.UNTIL_HEALED),
                lie(N1, FaultKind.FALSE_ANSWER, 0, Fault.UNTIL_HEALED)))
        .containsExactly(new Response.Answered(Value.FALSE, 1));
  }
}
