package dev.synod.protocols.pbft;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Promise;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.store.Command;
import dev.synod.protocols.store.SessionLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * One member of a cluster of four, in which f is 1. The test plays the other members, and says what
 * they say. The disk is fast, unless it is stuck.
 */
final class Member {

  static final int INTERVAL = 4;

  /** What the member has told others, and itself at once. */
  final List<PbftMessage> sent = new ArrayList<>();

  final Map<Long, Response> replies = new LinkedHashMap<>();
  final Map<PbftTimer, Long> timers = new LinkedHashMap<>();

  private final NodeId self;
  private final List<JournalRecord> journal = new ArrayList<>();
  private final ArrayDeque<PbftMessage> own = new ArrayDeque<>();
  private final List<Effect> effects = new ArrayList<>();
  private PbftNode node;
  private boolean stuck;

  Member(int number) {
    self = new NodeId(number);
    node = new PbftNode(self, config());
    happens(new Event.Started(journal));
    sent.clear();
  }

  static PbftConfig config() {
    List<NodeId> members = IntStream.range(0, 4).mapToObj(NodeId::new).toList();
    return new PbftConfig(members, 8, 4, INTERVAL, 100, 0, new SessionLimits(16, 16));
  }

  static Signature by(int member) {
    return Signature.of(new NodeId(member));
  }

  /** A batch of one request, to write this number. */
  static Digest batch(long number) {
    return new Digest(List.of(request(number)));
  }

  static ClientRequest request(long ticket) {
    return new ClientRequest(ticket, new Command.OpenSession(), true);
  }

  void restart() {
    own.clear();
    timers.clear();
    node = new PbftNode(self, config());
    happens(new Event.Started(List.copyOf(journal)));
  }

  /** From now on nothing becomes durable. */
  void stickDisk() {
    stuck = true;
  }

  void hears(int from, PbftMessage message) {
    happens(new Event.Received(new NodeId(from), message));
  }

  void isAsked(long ticket) {
    happens(new Event.Requested(ticket, new Request.OpenSession()));
  }

  /** A client's attempt to write. */
  void isAskedToWrite(long ticket, long session) {
    Operation write = new Operation.Write("k", Value.of(1));
    happens(
        new Event.Requested(
            ticket,
            new Request.Operate(
                session, 1, 0, SessionToken.NOTHING, write, Consistency.LINEARIZABLE)));
  }

  void timesOut(PbftTimer timer) {
    timers.remove(timer);
    happens(new Event.Fired(timer));
  }

  private void happens(Event event) {
    step(event);
    while (!own.isEmpty()) {
      step(new Event.Received(self, own.remove()));
    }
  }

  private void step(Event event) {
    node.on(0, event, effects::add);
    List<Effect> emitted = List.copyOf(effects);
    effects.clear();
    emitted.forEach(this::carryOut);
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case Effect.Send(NodeId to, PbftMessage message) -> {
        if (stuck && message instanceof Promise) {
          return;
        }
        if (to.equals(self)) {
          own.add(message);
        } else if (!sent.contains(message)) {
          sent.add(message);
        }
      }
      case Effect.Send other -> throw new IllegalStateException(other.toString());
      case Effect.Append(JournalRecord record) -> {
        if (!stuck) {
          journal.add(record);
        }
      }
      case Effect.Checkpoint(List<JournalRecord> records) -> {
        journal.clear();
        journal.addAll(records);
      }
      case Effect.Reply(long ticket, Response response) -> replies.put(ticket, response);
      case Effect.SetTimer timer -> timers.put((PbftTimer) timer.timer(), timer.minimumNanos());
      case Effect.CancelTimer timer -> timers.remove((PbftTimer) timer.timer());
      case Effect.Sync sync -> {}
      case Effect.Announce announce -> {}
    }
  }

  /** What it has sent of a kind, each once whomever it went to. */
  <T extends PbftMessage> List<T> sent(Class<T> kind) {
    return sent.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  PbftNode node() {
    return node;
  }

  long executed() {
    return node.replica().executed;
  }

  long stable() {
    return node.replica().stable;
  }

  long view() {
    return node.replica().view;
  }

  boolean active() {
    return node.replica().active;
  }

  int logged() {
    return node.replica().log.all().size();
  }

  // ---- what others say

  /** The primary of a view and two backups bring a batch through all phases. */
  void commits(long view, long sequence, Digest digest) {
    int primary = (int) view % 4;
    if (primary != self.number()) {
      hears(primary, new PbftMessage.PrePrepare(view, sequence, digest, by(primary)));
    }
    for (int other : others()) {
      if (other != primary) {
        hears(other, new PbftMessage.Prepare(view, sequence, digest, by(other)));
      }
    }
    for (int other : others()) {
      hears(other, new PbftMessage.Commit(view, sequence, digest, by(other)));
    }
  }

  int[] others() {
    return IntStream.range(0, 4).filter(other -> other != self.number()).toArray();
  }
}
