package dev.synod.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.replication.Compaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that a test drives by hand: it delivers each message, fires each timer, completes each
 * fsync and moves the clock. The invariants are checked after each step, until the test forges a
 * message.
 */
final class ManualCluster {

  /** A message on its way. */
  record Sent(int from, int to, PaxosMessage message) {}

  private static final long MILLI = 1_000_000;

  private final List<Machine> machines = new ArrayList<>();
  private final List<Sent> inflight = new ArrayList<>();
  private final Map<Long, Response> replies = new LinkedHashMap<>();
  private final List<PaxosMilestone> milestones = new ArrayList<>();
  private final Invariants invariants;
  private long clock = MILLI;
  private boolean forged;
  private long tickets;

  /** So many machines, which have all started; some of them may be no members at first. */
  ManualCluster(PaxosConfig config, int size) {
    Paxos paxos = new Paxos(config);
    invariants = paxos.invariants();
    for (int i = 0; i < size; i++) {
      machines.add(new Machine(new NodeId(i), paxos));
      start(i);
    }
    advance(100);
  }

  /** So many voters with an election timeout of 100 ms. */
  static ManualCluster of(int voters) {
    return new ManualCluster(config(voters, false, 256, 10_000), voters);
  }

  /** Clocks drift by one in a hundred at most. */
  static PaxosConfig config(int voters, boolean leaseReads, int window, int compaction) {
    PaxosConfig usual =
        PaxosConfig.usual(new Deployment(nodes(voters), List.of(), 100 * MILLI, 10_000));
    return new PaxosConfig(
        usual.deployment(),
        usual.heartbeatNanos(),
        leaseReads,
        window,
        usual.batching(),
        new Compaction(compaction, 0),
        usual.firstRound(),
        usual.sessions());
  }

  static List<NodeId> nodes(int count) {
    return IntStream.range(0, count).mapToObj(NodeId::new).toList();
  }

  // Machines

  private void start(int node) {
    step(node, new Event.Started(machines.get(node).disk.journal()));
  }

  /** Crashes, loses what was not synced, and starts. */
  void restart(int node) {
    machines.get(node).crash();
    start(node);
  }

  void advance(long millis) {
    clock += millis * MILLI;
  }

  void fire(int node, PaxosTimer timer) {
    step(node, new Event.Fired(timer));
  }

  /** The disk finishes all that was written so far. */
  void flush(int node) {
    Machine machine = machines.get(node);
    if (!machine.disk.isSynced()) {
      machine.disk.flush().forEach(send -> post(node, send));
      step(node, new Event.Flushed(machine.disk.writes()));
    }
  }

  // Messages

  List<Sent> inflight() {
    return List.copyOf(inflight);
  }

  <M extends PaxosMessage> List<M> sent(Class<M> kind) {
    return inflight.stream().map(Sent::message).filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Delivers the messages under way that fit, and returns how many there were. */
  int deliver(Predicate<Sent> which) {
    List<Sent> due = inflight.stream().filter(which).toList();
    inflight.removeAll(due);
    due.forEach(
        each -> step(each.to(), new Event.Received(new NodeId(each.from()), each.message())));
    return due.size();
  }

  void drop(Predicate<Sent> which) {
    inflight.removeIf(which);
  }

  /** A message arrives that nobody sent. */
  void forge(int from, int to, PaxosMessage message) {
    forged = true;
    step(to, new Event.Received(new NodeId(from), message));
  }

  /** Delivers and flushes until nothing is under way. Fires no timer. */
  void settle() {
    settle(sent -> true);
  }

  /** Does so with these messages only, and loses the others. */
  void settle(Predicate<Sent> which) {
    boolean busy = true;
    for (int round = 0; busy; round++) {
      assertThat(round).as("rounds until quiet").isLessThan(1000);
      drop(which.negate());
      busy = deliver(sent -> true) > 0;
      for (int node = 0; node < machines.size(); node++) {
        busy |= !machines.get(node).disk.isSynced();
        flush(node);
      }
    }
  }

  /** Whether a message goes neither to nor from a node. */
  static Predicate<Sent> without(int node) {
    return sent -> sent.from() != node && sent.to() != node;
  }

  // Requests

  long request(int node, Request request) {
    long ticket = ++tickets;
    step(node, new Event.Requested(ticket, request));
    return ticket;
  }

  /** The answer to a request, null if there is none. */
  @Nullable Response reply(long ticket) {
    return replies.get(ticket);
  }

  /** Opens a session at the leader. */
  long openSession(int leader) {
    long ticket = request(leader, new Request.OpenSession());
    settle();
    assertThat(reply(ticket)).isInstanceOf(Response.SessionOpened.class);
    return ((Response.SessionOpened) replies.get(ticket)).session();
  }

  static Request write(long session, long sequence, String key, long value) {
    return operate(session, sequence, new Operation.Write(key, Value.of(value)));
  }

  static Request read(String key) {
    return operate(0, 0, new Operation.Read(key));
  }

  private static Request operate(long session, long sequence, Operation operation) {
    return new Request.Operate(
        session,
        sequence,
        Math.max(0, sequence - 1),
        SessionToken.NOTHING,
        operation,
        Consistency.LINEARIZABLE);
  }

  // States

  /** Makes a node leader, and lets everything settle. */
  void elect(int node) {
    advance(100);
    fire(node, PaxosTimer.ELECTION);
    settle();
    assertThat(state(node).isLeader()).as("n" + node + " leads").isTrue();
  }

  PaxosReplica replica(int node) {
    PaxosReplica replica = (PaxosReplica) machines.get(node).node().member();
    if (replica == null) {
      throw new IllegalStateException("n" + node + " has not started");
    }
    return replica;
  }

  PaxosState state(int node) {
    return replica(node).state();
  }

  /** What a node has applied under a key. */
  Value value(int node, String key) {
    return replica(node).learner().store().read(key);
  }

  List<PaxosMilestone> milestones() {
    return milestones;
  }

  private void step(int node, Event event) {
    Machine machine = machines.get(node);
    machine.node().on(clock, event, effect -> perform(node, effect));
    if (!forged) {
      assertThat(invariants.after(machine.id, machine.node(), event)).isNull();
    }
  }

  private void perform(int node, Effect effect) {
    Machine machine = machines.get(node);
    switch (effect) {
      case Effect.Send send -> {
        if (!machine.disk.holds(send.message(), send)) {
          post(node, send);
        }
      }
      case Effect.Append append -> machine.disk.write(append);
      case Effect.Checkpoint checkpoint -> machine.disk.write(checkpoint);
      case Effect.Reply(long ticket, Response response) -> replies.put(ticket, response);
      case Effect.Announce announce -> milestones.add((PaxosMilestone) announce.milestone());
      case Effect.SetTimer timer -> {}
      case Effect.CancelTimer timer -> {}
      case Effect.Sync sync -> {}
    }
  }

  private void post(int node, Effect.Send send) {
    inflight.add(new Sent(node, send.to().number(), (PaxosMessage) send.message()));
  }
}
