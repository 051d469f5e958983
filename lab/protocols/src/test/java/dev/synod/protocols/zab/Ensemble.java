package dev.synod.protocols.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.JournaledNode;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.replication.Compaction;
import dev.synod.protocols.replication.ManualDisk;
import dev.synod.protocols.store.SessionLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An ensemble in one thread. Messages arrive at once in the order in which they were sent, and
 * disks sync at once, unless a test says otherwise. The invariants are checked after each step.
 */
final class Ensemble {

  static final long ELECTION_MILLIS = 100;
  private static final long MILLI = 1_000_000;

  /**
   * A message on its way.
   *
   * @param path what had to happen one after the other since a client asked, until it left
   */
  record Sent(int from, int to, ZabMessage message, Path path) {}

  /** Messages between peers, and syncs of disks, one after the other. */
  record Path(int messages, int syncs) {
    static final Path NONE = new Path(0, 0);
  }

  /** A peer's machine. */
  private static final class Machine {
    private @Nullable JournaledNode<?> node;
    private final ManualDisk<Sent> disk = new ManualDisk<>();
    private final TreeMap<ZabTimer, Long> timers = new TreeMap<>();
    private boolean stuck;
  }

  private final Zab zab;
  private final Invariants invariants;
  private final List<Machine> machines = new ArrayList<>();
  private final Deque<Sent> underWay = new ArrayDeque<>();
  private final List<Sent> sent = new ArrayList<>();
  private final Map<Long, Response> answers = new HashMap<>();
  private final Map<Long, Path> paths = new HashMap<>();
  private Path path = Path.NONE;
  private Predicate<Sent> lost = message -> false;
  private long nowNanos;
  private long tickets;

  private Ensemble(ZabConfig config) {
    zab = new Zab(config);
    invariants = zab.invariants();
    config.members().forEach(member -> machines.add(new Machine()));
  }

  /** So many voters that have not started, with a history of so many transactions in memory. */
  static Ensemble of(int voters, int observers, int compaction, int retained) {
    return of(voters, observers, compaction, retained, 1);
  }

  /** The same, with the counter of each epoch's first transaction. */
  static Ensemble of(int voters, int observers, int compaction, int retained, long firstCounter) {
    Deployment deployment =
        new Deployment(
            IntStream.range(0, voters).mapToObj(NodeId::new).toList(),
            IntStream.range(voters, voters + observers).mapToObj(NodeId::new).toList(),
            ELECTION_MILLIS * MILLI,
            Deployment.NO_CLOCK_BOUND);
    return new Ensemble(
        new ZabConfig(
            deployment,
            ELECTION_MILLIS * MILLI / 10,
            true,
            new Compaction(compaction, retained),
            100,
            firstCounter,
            new SessionLimits(100, 10)));
  }

  /** So many voters that serve clients, the last of them as leader. */
  static Ensemble serving(int voters) {
    Ensemble ensemble = of(voters, 0, 1000, 1000);
    ensemble.startAll();
    return ensemble;
  }

  // ---- machines

  void startAll() {
    for (int peer = 0; peer < machines.size(); peer++) {
      start(peer);
    }
    pass(ELECTION_MILLIS);
  }

  void start(int peer) {
    Machine machine = machines.get(peer);
    machine.node = (JournaledNode<?>) zab.create(new NodeId(peer));
    step(peer, new Event.Started(machine.disk.journal()));
  }

  /** Stops a peer; what was not synced is lost. */
  void crash(int peer) {
    Machine machine = machines.get(peer);
    machine.node = null;
    machine.disk.crash(0);
    machine.timers.clear();
  }

  /** Lets a disk sync nothing, or all that was written. */
  void stick(int peer, boolean stuck) {
    machines.get(peer).stuck = stuck;
    sync(peer);
    settle();
  }

  Peer peer(int peer) {
    JournaledNode<?> node = machines.get(peer).node;
    Peer running = node == null ? null : (Peer) node.member();
    if (running == null) {
      throw new IllegalStateException("n" + peer + " is down");
    }
    return running;
  }

  PeerState state(int peer) {
    return peer(peer).state();
  }

  /** The zxids that a peer has accepted, as text. */
  List<String> history(int peer) {
    History history = state(peer).history;
    return history.after(history.base(), 1000).stream()
        .map(transaction -> Zxid.text(transaction.zxid()))
        .toList();
  }

  private void step(int peer, Event event) {
    Machine machine = machines.get(peer);
    JournaledNode<?> node = machine.node;
    if (node != null) {
      node.on(nowNanos, event, effect -> take(peer, machine, effect));
      assertThat(invariants.after(new NodeId(peer), node, event)).isNull();
      sync(peer);
    }
  }

  private void take(int peer, Machine machine, Effect effect) {
    switch (effect) {
      case Effect.Send(NodeId to, var message) -> {
        Sent next = new Sent(peer, to.number(), (ZabMessage) message, path);
        if (!machine.disk.holds(message, next)) {
          underWay.add(next);
        }
      }
      case Effect.Append append -> machine.disk.write(append);
      case Effect.Checkpoint checkpoint -> machine.disk.write(checkpoint);
      case Effect.Reply(long ticket, Response response) -> {
        answers.put(ticket, response);
        paths.put(ticket, path);
      }
      case Effect.SetTimer(var timer, long least, long most) ->
          machine.timers.put((ZabTimer) timer, nowNanos + least);
      case Effect.CancelTimer(var timer) -> machine.timers.remove((ZabTimer) timer);
      case Effect.Sync sync -> {}
      case Effect.Announce announce -> {}
    }
  }

  private void sync(int peer) {
    Machine machine = machines.get(peer);
    if (machine.stuck || machine.disk.isSynced()) {
      return;
    }
    path = new Path(path.messages, path.syncs + 1);
    for (Sent promise : machine.disk.flush()) {
      underWay.add(new Sent(peer, promise.to(), promise.message(), path));
    }
    step(peer, new Event.Flushed(machine.disk.flushed()));
  }

  // ---- time

  /** Lets time pass, and timers run out, a millisecond after the other. */
  void pass(long millis) {
    settle();
    for (long count = 0; count < millis; count++) {
      nowNanos += MILLI;
      for (int peer = 0; peer < machines.size(); peer++) {
        fire(peer);
      }
      settle();
    }
  }

  /** Lets time pass until something is so, within ten election timeouts. */
  void passUntil(BooleanSupplier condition) {
    for (long count = 0; count < 10 * ELECTION_MILLIS && !condition.getAsBoolean(); count++) {
      pass(1);
    }
    assertThat(condition.getAsBoolean())
        .as("%s", machines.stream().map(Ensemble::summary).toList())
        .isTrue();
  }

  private static String summary(Machine machine) {
    return machine.node == null ? "down" : machine.node.summary();
  }

  private void fire(int peer) {
    TreeMap<ZabTimer, Long> timers = machines.get(peer).timers;
    for (ZabTimer timer : ZabTimer.values()) {
      if (timers.getOrDefault(timer, Long.MAX_VALUE) <= nowNanos) {
        timers.remove(timer);
        step(peer, new Event.Fired(timer));
      }
    }
  }

  // ---- the network

  /** Loses these messages from now on. */
  void lose(Predicate<Sent> which) {
    lost = which;
  }

  /** Cuts peers off from the others, and from each other; none to heal. */
  void isolate(int... peers) {
    List<Integer> cut = IntStream.of(peers).boxed().toList();
    lose(message ->
        message.from() != message.to()
            && (cut.contains(message.from()) || cut.contains(message.to())));
  }

  /** Delivers all messages, and those that they lead to. */
  void settle() {
    while (!underWay.isEmpty()) {
      Sent next = underWay.remove();
      sent.add(next);
      path = new Path(next.path.messages + (next.from == next.to ? 0 : 1), next.path.syncs);
      if (!lost.test(next)) {
        step(next.to(), new Event.Received(new NodeId(next.from()), next.message()));
      }
    }
  }

  /** A message comes that nobody has just sent. */
  void inject(int from, int to, ZabMessage message) {
    step(to, new Event.Received(new NodeId(from), message));
    settle();
  }

  /** All messages of a kind since the last call. */
  <M extends ZabMessage> List<M> sent(Class<M> kind) {
    return sent(kind, peer -> true);
  }

  /** All messages of a kind that some peers sent since the last call. */
  <M extends ZabMessage> List<M> sent(Class<M> kind, IntPredicate from) {
    List<M> all =
        sent.stream()
            .filter(message -> from.test(message.from()))
            .map(Sent::message)
            .filter(kind::isInstance)
            .map(kind::cast)
            .toList();
    sent.clear();
    return all;
  }

  // ---- clients

  /** Asks a peer, and returns the request's ticket. */
  long ask(int peer, Request request) {
    long ticket = ++tickets;
    path = Path.NONE;
    step(peer, new Event.Requested(ticket, request));
    settle();
    return ticket;
  }

  @Nullable Response answer(long ticket) {
    return answers.get(ticket);
  }

  /** What had to happen one after the other before a request was answered. */
  Path path(long ticket) {
    return paths.getOrDefault(ticket, Path.NONE);
  }

  /**
   * How many messages went from one peer to another since the last call of this or {@link #sent}.
   */
  int messages() {
    int count = (int) sent.stream().filter(message -> message.from() != message.to()).count();
    sent.clear();
    return count;
  }

  /** Opens a session by way of a peer, and returns its name. */
  long session(int peer) {
    Response response = answer(ask(peer, new Request.OpenSession()));
    assertThat(response).isInstanceOf(Response.SessionOpened.class);
    return response instanceof Response.SessionOpened(long session) ? session : 0;
  }

  static Request write(long session, long sequence, String key, long value) {
    return new Request.Operate(
        session,
        sequence,
        0,
        SessionToken.NOTHING,
        new Operation.Write(key, Value.of(value)),
        Consistency.LINEARIZABLE);
  }

  static Request read(String key, SessionToken seen, Consistency level) {
    return new Request.Operate(1, 1, 0, seen, new Operation.Read(key), level);
  }
}
