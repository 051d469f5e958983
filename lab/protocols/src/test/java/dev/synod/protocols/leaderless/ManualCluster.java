package dev.synod.protocols.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.topology.Place;
import dev.synod.protocols.replication.ManualDisk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in one thread. By default messages arrive in the order in which they were sent, and
 * disks sync at once. The test fires the timers. The invariants are checked after each step.
 */
final class ManualCluster {

  static final long MILLI = 1_000_000;
  static final long ELECTION_MILLIS = 100;

  /** A message on its way. */
  record Sent(int from, int to, LeaderlessMessage message) {}

  /** A member's machine. */
  private static final class Machine {
    private @Nullable LeaderlessNode node;
    private final ManualDisk<Sent> disk = new ManualDisk<>();
    private boolean stuck;
    private long clockNanos;
  }

  private final Leaderless config;
  private final Invariants invariants;
  private final List<Machine> machines = new ArrayList<>();
  private final Deque<Sent> underWay = new ArrayDeque<>();
  private final List<Sent> sent = new ArrayList<>();
  private final Map<Long, Response> answers = new HashMap<>();
  private Predicate<Sent> lost = message -> false;
  private long tickets;

  private ManualCluster(Leaderless config) {
    this.config = config;
    invariants = config.invariants();
    for (int member = 0; member < config.deployment().voters().size(); member++) {
      machines.add(new Machine());
      start(member);
    }
  }

  /**
   * So many members in one region.
   *
   * @param settings options as a user gives them, such as {@code read-quorum=1}
   */
  static ManualCluster of(int members, String... settings) {
    return of(members, 1, settings);
  }

  /** So many members, dealt to so many regions. */
  static ManualCluster of(int members, int regions, String... settings) {
    List<NodeId> voters = IntStream.range(0, members).mapToObj(NodeId::new).toList();
    SortedMap<NodeId, Place> places = new TreeMap<>();
    voters.forEach(voter ->
        places.put(voter, new Place("region-" + voter.number() % regions, "zone-" + voter)));
    Deployment deployment =
        new Deployment(
            voters, List.of(), ELECTION_MILLIS * MILLI, Deployment.NO_CLOCK_BOUND, places);
    return new ManualCluster(
        (Leaderless) new LeaderlessFamily().configure(deployment, chosen(settings)));
  }

  private static Family.Choices chosen(String... settings) {
    Map<String, String> values = new HashMap<>();
    for (String setting : settings) {
      values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    return new Family.Choices() {
      @Override
      public long between(String what, long low, long high, long usual) {
        return Long.parseLong(values.getOrDefault(what, String.valueOf(usual)));
      }

      @Override
      public boolean either(String what, boolean usual) {
        return Boolean.parseBoolean(values.getOrDefault(what, String.valueOf(usual)));
      }

      @Override
      public String word(String what, List<String> words, String usual) {
        return values.getOrDefault(what, usual);
      }

      @Override
      public long number(String what, long low, long high, long usual) {
        return between(what, low, high, usual);
      }
    };
  }

  Leaderless config() {
    return config;
  }

  /** The members of a key's preference list, the copies first. */
  List<Integer> preferred(String key) {
    return config.lists().of(key).stream().map(NodeId::number).toList();
  }

  // ---- machines

  void start(int member) {
    Machine machine = machines.get(member);
    machine.node = (LeaderlessNode) config.create(new NodeId(member));
    step(member, new Event.Started(machine.disk.journal()));
  }

  /** Stops a member; what was not synced is lost. */
  void crash(int member) {
    Machine machine = machines.get(member);
    machine.node = null;
    machine.disk.crash(0);
  }

  /** Lets a disk sync nothing, or all that was written. */
  void stick(int member, boolean stuck) {
    machines.get(member).stuck = stuck;
    sync(member);
  }

  /** Moves the clock of a member. */
  void clock(int member, long millis) {
    machines.get(member).clockNanos += millis * MILLI;
  }

  /** Lets time pass at all members. */
  void pass(long millis) {
    machines.forEach(machine -> machine.clockNanos += millis * MILLI);
  }

  private void step(int member, Event event) {
    Machine machine = machines.get(member);
    LeaderlessNode node = machine.node;
    if (node != null) {
      node.on(machine.clockNanos, event, effect -> take(member, machine, effect));
      assertThat(invariants.after(new NodeId(member), node, event)).isNull();
      sync(member);
    }
  }

  private void take(int member, Machine machine, Effect effect) {
    switch (effect) {
      case Effect.Send(NodeId to, LeaderlessMessage message) -> {
        Sent next = new Sent(member, to.number(), message);
        if (!machine.disk.holds(message, next)) {
          underWay.add(next);
        }
      }
      case Effect.Send other -> throw new IllegalArgumentException("not ours: " + other);
      case Effect.Append append -> machine.disk.write(append);
      case Effect.Checkpoint checkpoint -> machine.disk.write(checkpoint);
      case Effect.Reply(long ticket, Response response) -> answers.put(ticket, response);
      case Effect.Sync sync -> {}
      case Effect.SetTimer timer -> {}
      case Effect.CancelTimer timer -> {}
      case Effect.Announce announce -> {}
    }
  }

  private void sync(int member) {
    Machine machine = machines.get(member);
    if (machine.stuck || machine.disk.isSynced()) {
      return;
    }
    underWay.addAll(machine.disk.flush());
    step(member, new Event.Flushed(machine.disk.flushed()));
  }

  // ---- the network

  /** Loses these messages from now on. */
  void lose(Predicate<Sent> which) {
    lost = which;
  }

  /** Cuts members off from the others, and from each other; none to heal. */
  void isolate(int... members) {
    List<Integer> cut = IntStream.of(members).boxed().toList();
    lost =
        message ->
            message.from() != message.to()
                && (cut.contains(message.from()) || cut.contains(message.to()));
  }

  /** Delivers all messages, and those that they lead to. */
  void settle() {
    while (!underWay.isEmpty()) {
      Sent next = underWay.remove();
      sent.add(next);
      if (!lost.test(next)) {
        step(next.to(), new Event.Received(new NodeId(next.from()), next.message()));
      }
    }
  }

  /** All messages since the last call. */
  List<Sent> sent() {
    List<Sent> all = List.copyOf(sent);
    sent.clear();
    return all;
  }

  // ---- time

  /** Lets operations that wait ask again, and others be given up for hints. */
  void retry() {
    pass(ELECTION_MILLIS);
    fire(LeaderlessTimer.RETRY);
  }

  /** Lets every two members compare what they hold. */
  void compare() {
    for (int round = 0; round < machines.size(); round++) {
      fire(LeaderlessTimer.ANTI_ENTROPY);
    }
  }

  private void fire(LeaderlessTimer timer) {
    for (int member = 0; member < machines.size(); member++) {
      step(member, new Event.Fired(timer));
      settle();
    }
  }

  // ---- clients

  /**
   * Asks a member, delivers all messages, and returns the answer; null if there is none even after
   * the members have asked each other again.
   */
  @Nullable Response ask(int member, Request request) {
    long ticket = ++tickets;
    step(member, new Event.Requested(ticket, request));
    settle();
    for (int attempt = 0; attempt < 2 && !answers.containsKey(ticket); attempt++) {
      retry();
    }
    return answers.get(ticket);
  }

  /** What the disk of a member holds of a key. */
  Value held(int member, String key) {
    LeaderlessNode node = machines.get(member).node;
    return node == null ? Value.NIL : node.durable(key).value();
  }

  /** A client with a session at a member. */
  Client client(int member) {
    return new Client(this, member);
  }
}
