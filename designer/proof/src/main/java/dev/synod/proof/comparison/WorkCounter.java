package dev.synod.proof.comparison;

import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Invariants;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.simulator.network.ServiceTimes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the work of the nodes of one run. It takes the place of the protocol's invariants. */
final class WorkCounter implements Invariants {

  private final ServiceTimes service;
  private final Map<NodeId, Long> busyNanos = new TreeMap<>();
  private long messages;
  private long syncs;

  WorkCounter(ServiceTimes service) {
    this.service = service;
  }

  /**
   * The work of all nodes.
   *
   * @param messages received from other nodes
   * @param syncs of disks
   * @param busyNanos the service time of each node
   */
  record Reading(long messages, long syncs, Map<NodeId, Long> busyNanos) {

    /** The work since an earlier reading. */
    Reading since(Reading earlier) {
      Map<NodeId, Long> busy = new TreeMap<>(busyNanos);
      earlier.busyNanos.forEach((node, nanos) -> busy.merge(node, -nanos, Long::sum));
      return new Reading(messages - earlier.messages, syncs - earlier.syncs, busy);
    }

    /** The service time of the busiest node. */
    long busiestNanos() {
      return busyNanos.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }
  }

  Reading read() {
    return new Reading(messages, syncs, new TreeMap<>(busyNanos));
  }

  @Override
  public @Nullable Breach after(NodeId self, Node node, Event event) {
    switch (event) {
      case Event.Received received -> {
        if (!received.from().equals(self)) {
          messages++;
          busyNanos.merge(self, service.of(received.message()), Long::sum);
        }
      }
      case Event.Requested requested ->
          busyNanos.merge(self, service.of(requested.request()), Long::sum);
      case Event.Flushed flushed -> syncs++;
      case Event.Started started -> {}
      case Event.Fired fired -> {}
    }
    return null;
  }

  /** The protocol with this meter in place of its invariants. */
  Protocol on(Protocol protocol) {
    return (Protocol)
        Proxy.newProxyInstance(
            Protocol.class.getClassLoader(),
            new Class<?>[] {Protocol.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("invariants")) {
                return this;
              }
              try {
                return method.invoke(protocol, arguments);
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            });
  }
}
