package dev.synod.protocols.multileader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.topology.Place;
import dev.synod.protocols.replication.ManualDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Members in regions, where nothing happens by itself: a test delivers messages, ends syncs, moves
 * clocks and fires timers. The invariants are checked after each step.
 */
final class Regions {

  static final long TIMEOUT = 100_000_000;

  /** A message on its way. */
  record Sent(int from, int to, MultiLeaderMessage message) {}

  /** A member with its disk and its clock. */
  private final class Machine {
    private final NodeId id;
    private @Nullable MultiLeaderNode node;
    private final ManualDisk<Sent> disk = new ManualDisk<>();
    private long clock = TIMEOUT;

    private Machine(int number) {
      id = new NodeId(number);
    }

    private void take(Effect effect) {
      switch (effect) {
        case Effect.Send(NodeId to, var message) -> {
          Sent sent = new Sent(id.number(), to.number(), (MultiLeaderMessage) message);
          if (!disk.holds(message, sent)) {
            underWay.add(sent);
          }
        }
        case Effect.Append append -> disk.write(append);
        case Effect.Checkpoint checkpoint -> disk.write(checkpoint);
        case Effect.Reply(long ticket, Response response) -> answers.put(ticket, response);
        case Effect.SetTimer timer -> {}
        case Effect.CancelTimer timer -> {}
        case Effect.Sync sync -> {}
        case Effect.Announce announce -> {}
      }
    }
  }

  private final Protocol protocol;
  private final Invariants invariants;
  private final List<Machine> machines = new ArrayList<>();
  private final List<Sent> underWay = new ArrayList<>();
  private final Map<Long, Response> answers = new HashMap<>();
  private long lastTicket;

  private Regions(Protocol protocol) {
    this.protocol = protocol;
    invariants = protocol.invariants();
  }

  /**
   * Members that have started.
   *
   * @param settings values of the family's options, by name
   * @param regions that of each member
   */
  static Regions of(Map<String, String> settings, String... regions) {
    SortedMap<NodeId, Place> places = new TreeMap<>();
    for (int number = 0; number < regions.length; number++) {
      places.put(new NodeId(number), new Place(regions[number], "zone-" + number));
    }
    Deployment deployment =
        new Deployment(List.copyOf(places.keySet()), List.of(), TIMEOUT, 0, places);
    Regions all = new Regions(new MultiLeaderFamily().configure(deployment, given(settings)));
    for (int number = 0; number < regions.length; number++) {
      all.machines.add(all.new Machine(number));
      all.start(number);
    }
    all.settle();
    return all;
  }

  private static Family.Choices given(Map<String, String> settings) {
    return new Family.Choices() {
      @Override
      public long between(String what, long low, long high, long usual) {
        return usual;
      }

      @Override
      public boolean either(String what, boolean usual) {
        return usual;
      }

      @Override
      public long number(String what, long low, long high, long usual) {
        return Long.parseLong(settings.getOrDefault(what, String.valueOf(usual)));
      }

      @Override
      public String word(String what, List<String> words, String usual) {
        return settings.getOrDefault(what, usual);
      }
    };
  }

  Protocol protocol() {
    return protocol;
  }

  void start(int number) {
    Machine machine = machines.get(number);
    machine.node = (MultiLeaderNode) protocol.create(machine.id);
    step(number, new Event.Started(machine.disk.journal()));
  }

  /** What was not synced is lost. */
  void crash(int number) {
    Machine machine = machines.get(number);
    machine.node = null;
    machine.disk.crash(0);
  }

  void advance(int number, long nanos) {
    machines.get(number).clock += nanos;
  }

  void sync(int number) {
    Machine machine = machines.get(number);
    if (machine.node != null && !machine.disk.isSynced()) {
      underWay.addAll(machine.disk.flush());
      step(number, new Event.Flushed(machine.disk.flushed()));
    }
  }

  private void step(int number, Event event) {
    Machine machine = machines.get(number);
    MultiLeaderNode node = machine.node;
    if (node != null) {
      node.on(machine.clock, event, machine::take);
      assertThat(invariants.after(machine.id, node, event)).isNull();
    }
  }

  /** Delivers the messages that fit, and those that follow from them; others stay under way. */
  void deliver(Predicate<Sent> which) {
    List<Sent> due = underWay.stream().filter(which).toList();
    while (!due.isEmpty()) {
      underWay.removeAll(due);
      for (Sent sent : due) {
        step(sent.to(), new Event.Received(new NodeId(sent.from()), sent.message()));
      }
      due = underWay.stream().filter(which).toList();
    }
  }

  List<Sent> underWay() {
    return List.copyOf(underWay);
  }

  void drop(Predicate<Sent> which) {
    underWay.removeIf(which);
  }

  /** Delivers what fits and ends all syncs, until nothing happens any more. */
  void settle(Predicate<Sent> which) {
    boolean busy = true;
    while (busy) {
      deliver(which);
      busy = false;
      for (int number = 0; number < machines.size(); number++) {
        busy |= machines.get(number).node != null && !machines.get(number).disk.isSynced();
        sync(number);
      }
    }
    deliver(which);
  }

  void settle() {
    settle(sent -> true);
  }

  /** Lets a member look for lost messages. */
  void round(int number) {
    step(number, new Event.Fired(MultiLeaderTimer.ROUND));
  }

  /** Lets all members look for lost messages, until each has compared itself with each. */
  void rounds() {
    for (int round = 0; round <= machines.size(); round++) {
      for (int number = 0; number < machines.size(); number++) {
        round(number);
      }
      settle();
    }
  }

  long ask(int number, Request request) {
    lastTicket++;
    step(number, new Event.Requested(lastTicket, request));
    return lastTicket;
  }

  @Nullable Response answer(long ticket) {
    return answers.get(ticket);
  }
}
