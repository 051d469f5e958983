package dev.synod.protocols.partitioned;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Milestone;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.core.protocol.Timer;
import dev.synod.protocols.replication.ManualDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with a network, disks and clocks without chance. Tests say which messages are lost and
 * who crashes. The invariants are checked after each step.
 */
final class Cluster {

  static final long MILLI = 1_000_000;
  private static final long ELECTION = 100 * MILLI;
  private static final long DELAY = MILLI / 2;

  /** Asks groups directly, and is no member. */
  private static final NodeId OUTSIDER = new NodeId(99);

  final List<Milestone> milestones = new ArrayList<>();
  final List<Sent> sent = new ArrayList<>();

  private final Partitioned config;
  private final Invariants invariants;
  private final List<Machine> machines = new ArrayList<>();
  private final PriorityQueue<Due> queue = new PriorityQueue<>();
  private final Map<Long, Response> replies = new HashMap<>();
  private Loss loss = message -> false;
  private @Nullable String crashAt;
  private long now;
  private long order;
  private long tickets;

  /** A message on its way. */
  record Sent(int from, int to, Message message) {}

  /** Says which messages are lost. */
  interface Loss {
    boolean strikes(Sent message);
  }

  private record Due(long at, long order, Runnable action) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }

  /** Has the options that are given, and the usual ones else. */
  Cluster(int nodes, Map<String, Long> options) {
    Deployment deployment =
        new Deployment(
            IntStream.range(0, nodes).mapToObj(NodeId::new).toList(), List.of(), ELECTION, 100);
    config = (Partitioned) new PartitionedFamily().configure(deployment, choices(options));
    invariants = config.invariants();
    for (int node = 0; node < nodes; node++) {
      machines.add(new Machine(node));
    }
    machines.forEach(Machine::start);
    run(500);
  }

  private static Family.Choices choices(Map<String, Long> options) {
    return new Family.Choices() {
      @Override
      public long between(String what, long low, long high, long usual) {
        return options.getOrDefault(what, usual);
      }

      @Override
      public boolean either(String what, boolean usual) {
        return usual;
      }
    };
  }

  Partitioned config() {
    return config;
  }

  // ---- what goes wrong

  void lose(Loss messages) {
    loss = messages;
  }

  /** Whoever announces this milestone next crashes at the end of its step. */
  void crashAt(String milestone) {
    crashAt = milestone;
  }

  void restart() {
    machines.stream().filter(machine -> machine.node == null).forEach(Machine::start);
  }

  // ---- time

  void run(long millis) {
    long end = now + millis * MILLI;
    runUntil(() -> false, end);
  }

  /** Runs until something is so, for ten seconds at most. */
  void await(BooleanSupplier condition) {
    runUntil(condition, now + 10_000 * MILLI);
    assertThat(condition.getAsBoolean()).as("within ten seconds").isTrue();
  }

  private void runUntil(BooleanSupplier condition, long end) {
    while (!condition.getAsBoolean() && !queue.isEmpty() && queue.element().at <= end) {
      Due next = queue.remove();
      now = next.at;
      next.action.run();
    }
  }

  private void in(long nanos, Runnable action) {
    queue.add(new Due(now + nanos, order++, action));
  }

  long count(PartitionedMilestone milestone) {
    return milestones.stream().filter(milestone::equals).count();
  }

  /** Runs until so many further moves are complete. */
  void awaitMoves(int further) {
    long before = count(PartitionedMilestone.SLOT_RELEASED);
    await(() -> count(PartitionedMilestone.SLOT_RELEASED) >= before + further);
    run(10);
  }

  // ---- clients

  Response request(int node, Request request) {
    long ticket = ask(node, request);
    await(() -> replies.containsKey(ticket));
    return replies.get(ticket);
  }

  Response reply(long ticket) {
    return replies.get(ticket);
  }

  long ask(int node, Request request) {
    long ticket = ++tickets;
    machines.get(node).step(new Event.Requested(ticket, request));
    return ticket;
  }

  long open(int node) {
    return ((Response.SessionOpened) request(node, new Request.OpenSession())).session();
  }

  static Request.Operate operate(long session, long sequence, Operation operation) {
    return new Request.Operate(
        session, sequence, 0, SessionToken.NOTHING, operation, Consistency.LINEARIZABLE);
  }

  Value write(int node, String key, long value) {
    return result(request(node, operate(open(node), 1, new Operation.Write(key, Value.of(value)))));
  }

  Value read(int node, String key) {
    return result(request(node, operate(0, 1, new Operation.Read(key))));
  }

  static Value result(Response response) {
    return ((Response.Answered) response).result();
  }

  /** What a member's own copy of a group holds. */
  Value copy(int node, int group, String key) {
    long question = question();
    deliver(node, new PartitionedMessage.Look(group, question, List.of(key), false));
    return ((Value.Sequence) result(replies.get(question))).elements().getFirst();
  }

  /** Who has a slot, as the table says it. */
  SlotOwner owner(int slot) {
    int node = config.groups().getFirst().config().deployment().voters().getFirst().number();
    return SlotOwner.of(copy(node, StoreKeys.TABLE, StoreKeys.owner(slot)), config.first(slot));
  }

  /** Lets a group carry out a command of nobody's, whatever its members believe. */
  Value command(int group, Operation operation) {
    long session = ((Response.SessionOpened) ask(group, new Request.OpenSession(), 0)).session();
    return result(ask(group, operate(session, 1, operation), 0));
  }

  private Response ask(int group, Request request, int attempt) {
    List<NodeId> members = config.groups().get(group).config().deployment().voters();
    long question = question();
    int member = members.get(attempt % members.size()).number();
    deliver(member, new PartitionedMessage.Ask(group, question, request));
    await(() -> replies.containsKey(question));
    Response response = replies.get(question);
    return response instanceof Response.NotLeader ? ask(group, request, attempt + 1) : response;
  }

  private void deliver(int node, Message message) {
    machines.get(node).step(new Event.Received(OUTSIDER, message));
  }

  private long question() {
    return (++tickets << 12) | OUTSIDER.number();
  }

  // ---- machines

  private final class Machine {
    private final int number;
    private final ManualDisk<Effect.Send> disk = new ManualDisk<>();
    private final Map<Integer, Long> timers = new TreeMap<>();
    private @Nullable Node node;
    private boolean doomed;
    private long timersSet;

    Machine(int number) {
      this.number = number;
    }

    void start() {
      node = config.create(new NodeId(number));
      step(new Event.Started(disk.journal()));
    }

    private void crash() {
      node = null;
      doomed = false;
      disk.crash(0);
      timers.clear();
    }

    void step(Event event) {
      Node acting = node;
      if (acting == null) {
        return;
      }
      acting.on(now, event, this::carryOut);
      assertThat(invariants.after(new NodeId(number), acting, event)).isNull();
      if (doomed) {
        crash();
      }
    }

    private void carryOut(Effect effect) {
      switch (effect) {
        case Effect.Send send -> {
          if (!disk.holds(send.message(), send)) {
            send(send);
          }
        }
        case Effect.SetTimer(Timer timer, long least, long most) -> {
          long version = ++timersSet;
          timers.put(timer.ordinal(), version);
          long span = least + (most - least) * (number + 1) / (machines.size() + 1);
          in(span, () -> fire(timer, version));
        }
        case Effect.CancelTimer(Timer timer) -> timers.remove(timer.ordinal());
        case Effect.Append append -> disk.write(append);
        case Effect.Checkpoint checkpoint -> disk.write(checkpoint);
        case Effect.Sync sync -> {
          Node syncing = node;
          long writes = disk.writes();
          in(DELAY / 5, () -> flush(syncing, writes));
        }
        case Effect.Reply(long ticket, Response response) -> replies.put(ticket, response);
        case Effect.Announce(Milestone milestone) -> {
          milestones.add(milestone);
          if (milestone.kind().equals(crashAt)) {
            crashAt = null;
            doomed = true;
          }
        }
      }
    }

    private void fire(Timer timer, long version) {
      if (timers.remove(timer.ordinal(), version)) {
        step(new Event.Fired(timer));
      }
    }

    private void flush(@Nullable Node syncing, long writes) {
      if (node == null || node != syncing || disk.flushed() >= writes) {
        return;
      }
      disk.flush(writes).forEach(this::send);
      step(new Event.Flushed(writes));
    }

    private void send(Effect.Send send) {
      if (send.to().equals(OUTSIDER)) {
        PartitionedMessage.Reply reply = (PartitionedMessage.Reply) send.message();
        replies.put(reply.number(), reply.response());
        return;
      }
      Sent message = new Sent(number, send.to().number(), send.message());
      sent.add(message);
      if (!loss.strikes(message)) {
        Event received = new Event.Received(new NodeId(number), send.message());
        in(message.to() == number ? 0 : DELAY, () -> machines.get(message.to()).step(received));
      }
    }
  }
}
