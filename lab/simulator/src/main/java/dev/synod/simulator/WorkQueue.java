package dev.synod.simulator;

import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Node;
import dev.synod.simulator.network.ServiceTimes;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a node that processes one operation at a time, in order of arrival. Messages without
 * processing time do not wait, except behind earlier messages of the same type from the same
 * sender.
 */
final class WorkQueue {

  private static final int MOST_WAITING = 10_000;

  private final World world;
  private final Machine machine;
  private final ServiceTimes service;

  /** The number of waiting messages, by sender. */
  private final int[] from;

  /** The type of the latest one, by sender. */
  private final @Nullable Class<?>[] kinds;

  private int waiting;
  private long busyUntil;
  private @Nullable Node node;
  private int life;

  /** A message or request that the node has not processed yet. */
  record Arrival(int what, long number, @Nullable Object payload) {}

  WorkQueue(World world, Machine machine, ServiceTimes service, int ends) {
    this.world = world;
    this.machine = machine;
    this.service = service;
    from = new int[ends];
    kinds = new Class<?>[ends];
  }

  /** Enqueues a message or request. It is lost if the queue is full. */
  void add(int what, long number, Object payload) {
    int sender = EventKind.other(what);
    long nanos = world.now() < service.sinceNanos() ? 0 : nanos(payload);
    Class<?> kind = kind(payload);
    if (nanos == 0 && (from[sender] == 0 || kind != kinds[sender])) {
      machine.take(what, number, payload);
    } else if (waiting == MOST_WAITING) {
      world.lost(what, number);
    } else {
      int current = life();
      busyUntil = Math.max(busyUntil, world.now()) + nanos;
      waiting++;
      from[sender]++;
      kinds[sender] = kind;
      world.work(busyUntil, machine.index(), current, new Arrival(what, number, payload));
    }
  }

  /** The number of times that the node has started. A restarted node has an empty queue. */
  @SuppressWarnings("ReferenceEquality") // a node is one life of the machine
  private int life() {
    if (node != machine.node()) {
      node = machine.node();
      life++;
      busyUntil = 0;
    }
    return life;
  }

  private static Class<?> kind(Object payload) {
    return payload instanceof Event.Received received
        ? received.message().getClass()
        : payload.getClass();
  }

  private long nanos(Object payload) {
    return switch (payload) {
      case Event.Received received -> service.of(received.message());
      case Question question -> service.of(question.request());
      default -> 0;
    };
  }

  /** The node has processed a message or request, unless it has crashed since. */
  void worked(int ofLife, Arrival arrival) {
    waiting--;
    from[EventKind.other(arrival.what())]--;
    if (ofLife == life()) {
      machine.take(arrival.what(), arrival.number(), arrival.payload());
    } else {
      world.lost(arrival.what(), arrival.number());
    }
  }
}
