package dev.synod.simulator;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Lies;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.random.Prng;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces what a Byzantine node sends to other nodes and to clients, and what it takes note of.
 * The node itself runs the protocol correctly, and receives its own messages unchanged.
 */
final class ByzantineSender {

  private static final int MOST_REMEMBERED = 256;

  private final World world;
  private final NodeId self;
  private final Lies lies;
  private final Prng random;
  private final List<Fault.Lie> begun = new ArrayList<>();

  /** The earliest of each kind. Several would multiply the messages, by forging forged ones. */
  private final List<Fault.Lie> active = new ArrayList<>();

  /** Messages that the node has sent or received, also before it lied, for replays. */
  private final List<Message> remembered = new ArrayList<>();

  ByzantineSender(World world, NodeId self, Lies lies, Prng random) {
    this.world = world;
    this.self = self;
    this.lies = lies;
    this.random = random;
  }

  void begin(Fault.Lie lie) {
    begun.add(lie);
    activate();
  }

  void end(Fault.Lie lie) {
    begun.remove(lie);
    activate();
  }

  private void activate() {
    active.clear();
    for (Fault.Lie lie : begun) {
      if (active.stream().noneMatch(earlier -> earlier.kind() == lie.kind())) {
        active.add(lie);
      }
    }
    // Replays come last: a lie that changed another node's message would keep its signature.
    active.sort(Comparator.comparing(lie -> lie.kind() == FaultKind.REPLAY));
  }

  /** Sends a faulty message in place of the correct one. */
  void send(Effect.Send honest, Consumer<Effect.Send> network) {
    if (honest.to().equals(self)) {
      network.accept(honest);
      return;
    }
    List<Message> messages = List.of(honest.message());
    for (Fault.Lie lie : active) {
      if (random.chance(lie.perMillion())) {
        List<Message> instead = instead(lie.kind(), honest.to(), messages);
        if (!instead.equals(messages)) {
          world.countFault(lie.kind());
          messages = instead;
        }
      }
    }
    remember(honest.message());
    messages.forEach(message -> network.accept(new Effect.Send(honest.to(), message)));
  }

  private List<Message> instead(FaultKind kind, NodeId to, List<Message> honest) {
    List<Message> instead = new ArrayList<>();
    for (Message message : honest) {
      switch (kind) {
        case EQUIVOCATION -> instead.addAll(lies.equivocate(self, to, message, random.nextLong()));
        case FORGERY -> instead.addAll(lies.forge(self, to, message, random.nextLong()));
        case WITHHOLDING -> {}
        case REPLAY -> {
          instead.add(message);
          if (!remembered.isEmpty()) {
            instead.add(random.any(remembered));
          }
        }
        default -> instead.add(message);
      }
    }
    return instead;
  }

  private void remember(Message message) {
    if (remembered.size() < MOST_REMEMBERED) {
      remembered.add(message);
    } else {
      remembered.set((int) random.between(0, MOST_REMEMBERED - 1), message);
    }
  }

  /** What the node takes note of when it receives something; null for nothing. */
  @Nullable Event noticed(@Nullable Event received) {
    if (received instanceof Event.Received arrived) {
      remember(arrived.message());
    }
    if (received == null || !censors()) {
      return received;
    }
    Event noticed = lies.neglect(received);
    if (!received.equals(noticed)) {
      world.countFault(FaultKind.CENSORSHIP);
    }
    return noticed;
  }

  private boolean censors() {
    for (Fault.Lie lie : active) {
      if (lie.kind() == FaultKind.CENSORSHIP) {
        return true;
      }
    }
    return false;
  }

  /**
   * The answer that a client gets in place of the correct one. Byzantine nodes give the same wrong
   * answer.
   */
  Response answer(Response honest) {
    for (Fault.Lie lie : active) {
      if (lie.kind() == FaultKind.FALSE_ANSWER
          && honest instanceof Response.Answered answered
          && random.chance(lie.perMillion())) {
        world.countFault(FaultKind.FALSE_ANSWER);
        return new Response.Answered(wrong(answered.result()), answered.seen());
      }
    }
    return honest;
  }

  private static Value wrong(Value right) {
    return switch (right) {
      case Value.Nil nil -> Value.FALSE;
      case Value.Bool(boolean truth) -> Value.of(!truth);
      case Value.Int number -> Value.NIL;
      case Value.Text text -> Value.NIL;
      case Value.Sequence sequence -> Value.NIL;
    };
  }
}
