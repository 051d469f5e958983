package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The order of events that the known dependencies require, and the search for an order that
 * explains all reads.
 */
final class EventOrder {

  private static final int ROUNDS = 10_000;
  private static final long STEPS_OF_QUICK_SEARCH = 16;

  private final EventModel model;
  private final Observations found;
  private final DependencyList edges;
  private final BudgetMeter meter;
  private Graph graph;
  private Components components;

  EventOrder(EventModel model, Observations found, DependencyList edges, BudgetMeter meter) {
    this.model = model;
    this.found = found;
    this.edges = edges;
    this.meter = meter;
    graph = model.graph(found.transactions(), edges, meter);
    components = Components.of(graph, DependencyKind.ALL, meter);
  }

  /** A short cycle that violates the order; null if there is none. */
  @Nullable Cycle cycle() {
    if (!components.isCyclic()) {
      return null;
    }
    int[] members = components.cycles().get(0);
    int[] set = new int[found.transactions()];
    for (int event : members) {
      set[model.transaction(event)] = 1;
    }
    members = Arrays.stream(members).map(model::transaction).distinct().toArray();
    Graph dependencies = edges.toGraph(found.transactions());
    Cycles cycles = new Cycles(dependencies, set);
    int all = DependencyKind.ALL;
    return Objects.requireNonNull(
        switch (model) {
          case SERIAL -> cycles.shortest(members, all);
          case SNAPSHOT -> cycles.nonadjacent(members, all, all);
          case PREFIX -> cycles.nonadjacent(members, all, all & ~DependencyKind.OVERWRITE);
        });
  }

  /** The order of events, if there is no cycle and no choice is left. */
  Schedule schedule() {
    return schedule(components.topologicalOrder());
  }

  /** The order of the events of visible transactions, from the order of these transactions. */
  private Schedule schedule(int[] order) {
    int[] events =
        Arrays.stream(order).filter(event -> found.isVisible(model.transaction(event))).toArray();
    return model == EventModel.SERIAL ? Schedule.serial(events) : new Schedule(events);
  }

  /** Whether reads leave the order of some versions open. */
  boolean isOpen() {
    return UnorderedKeys.any(found, model);
  }

  /**
   * Searches for an order that explains all reads.
   *
   * @param inSessions whether the dependencies include the order of sessions
   * @return null if there is none, if the search found a {@link #cycle}, or if the budget ran out
   */
  @Nullable Schedule search(boolean inSessions) {
    UnorderedKeys keys = new UnorderedKeys(found, model, inSessions);
    if (components.isCyclic() || meter.exhausted() != null) {
      // Dependencies may be missing, and an order without them would prove nothing.
      return null;
    }
    Schedule schedule = quickSearch(keys);
    if (schedule == null) {
      saturate(keys);
      if (meter.exhausted() != null || components.isCyclic()) {
        return null;
      }
      schedule = quickSearch(keys);
    }
    if (schedule == null) {
      schedule = correct(keys);
    }
    return schedule == null && meter.exhausted() == null ? search(keys, meter) : schedule;
  }

  /** The likely order often explains all reads. */
  private @Nullable Schedule quickSearch(UnorderedKeys keys) {
    BudgetMeter part =
        new BudgetMeter(meter.rest(STEPS_OF_QUICK_SEARCH * model.events(found.transactions())));
    Schedule schedule = search(keys, part);
    meter.add(part);
    return schedule;
  }

  /**
   * Takes any order of events that agrees with the dependencies. As long as it does not explain all
   * reads, chooses an order of the writers that are to blame, adds what follows from these choices,
   * and takes another order of events. It may find nothing although there is an order.
   */
  @Nullable Schedule correct(UnorderedKeys keys) {
    VersionChoices choices = new VersionChoices(model, keys.writers, keys, meter);
    EventOrder current = this;
    while (current != null && !current.components.isCyclic() && meter.exhausted() == null) {
      int[] order = current.components.topologicalOrder();
      int[] wrong = choices.unexplained(order);
      if (wrong.length == 0) {
        return schedule(order);
      }
      EventOrder next = current.with(choices, wrong, keys);
      if (current != this) {
        current.edges.release();
      }
      current = next;
    }
    return null;
  }

  /** This order with as many of these choices as are possible together; null if none is. */
  private @Nullable EventOrder with(VersionChoices choices, int[] pairs, UnorderedKeys keys) {
    for (int count = pairs.length; count > 1; count = count / 4 * 2) {
      EventOrder next = withAll(choices, Arrays.copyOf(pairs, count), keys);
      if (next != null) {
        return next;
      }
    }
    return withAll(choices, new int[] {pairs[1], pairs[0]}, keys);
  }

  private @Nullable EventOrder withAll(VersionChoices choices, int[] pairs, UnorderedKeys keys) {
    DependencyList more = new DependencyList(meter);
    more.addAll(edges, DependencyKind.ALL);
    for (int i = 0; i < pairs.length; i += 2) {
      choices.choose(pairs[i], pairs[i + 1], more);
    }
    EventOrder next = new EventOrder(model, found, more, meter);
    next.saturate(keys);
    if (next.components.isCyclic()) {
      more.release();
      return null;
    }
    return next;
  }

  /** An order that explains all reads; null if there is none or the budget ran out. */
  @Nullable Schedule search(UnorderedKeys keys, BudgetMeter effort) {
    if (!effort.take(ScheduleSearch.bytes(graph.nodes(), keys.places()))) {
      return null;
    }
    int[] events = new ScheduleSearch(model, graph, keys, found, effort).run();
    return events == null ? null : schedule(events);
  }

  /** Adds the orders of versions that have no alternative, if the clocks fit into the budget. */
  private void saturate(UnorderedKeys keys) {

    long bytes = ChainClocks.bytes(graph.nodes(), keys.chainCount);
    if (components.isCyclic() || bytes > meter.rest(1).bytes() / 2 || !meter.take(bytes)) {
      return;
    }
    int[] eventChains = new int[graph.nodes()];
    Arrays.setAll(eventChains, event -> keys.chains[model.transaction(event)]);
    ForcedOrders saturation = new ForcedOrders(model, keys, edges, meter);
    for (int round = 0; round < ROUNDS && meter.exhausted() == null; round++) {
      ChainClocks clocks =
          ChainClocks.of(
              graph,
              DependencyKind.ALL,
              components.topologicalOrder(),
              eventChains,
              keys.chainCount,
              meter);
      if (!saturation.round(clocks)) {
        break;
      }
      graph = model.graph(found.transactions(), edges, meter);
      components = Components.of(graph, DependencyKind.ALL, meter);
      if (components.isCyclic()) {
        break;
      }
    }
    saturation.release();
    meter.giveBack(bytes);
  }
}
