package dev.synod.patterns.schedule;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.queue.NewTask;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The schedules that one process runs. Instances are never modified.
 *
 * @param definitions the declared schedules, by name
 * @param queues the queues whose run-time schedules the process runs
 * @param fingerprints those of both, for the heartbeat
 */
record Declarations(
    SortedMap<String, Definition> definitions,
    SortedSet<String> queues,
    SortedSet<Long> fingerprints) {
  static final Declarations NONE =
      new Declarations(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());

  static void checkName(String name) {
    try {
      NewTask.checkQueue(name);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "invalid schedule name '%s': expected 1 to 100 letters, digits, '.', '_', '-' or '/'"
              .formatted(name),
          invalid);
    }
    if (name.startsWith(Heartbeat.PREFIX)) {
      throw new IllegalArgumentException(
          "invalid schedule name '%s': the prefix %s is reserved"
              .formatted(name, Heartbeat.PREFIX));
    }
  }

  /** Makes a simulated test report the schedule, unless one of its runs enqueues an occurrence. */
  static void noteInSimulation(String name, boolean enqueued) {
    SimulationHook.ProcessHost simulated = SimulationHook.current();
    if (simulated != null) {
      simulated.caveatUnless(enqueued, "the recurring task " + name + ", which was never due");
    }
  }

  boolean isEmpty() {
    return fingerprints.isEmpty();
  }

  Declarations with(String name, Definition definition) {
    SortedMap<String, Definition> more = new TreeMap<>(definitions);
    if (more.put(name, definition) != null) {
      throw new IllegalStateException(
          "schedule '%s' is already declared in this process".formatted(name));
    }
    return new Declarations(more, queues, and(definition.fingerprint(name)));
  }

  Declarations withQueue(String queue) {
    SortedSet<String> more = new TreeSet<>(queues);
    more.add(queue);
    return new Declarations(definitions, more, and(Heartbeat.fingerprint(queue)));
  }

  private SortedSet<Long> and(long fingerprint) {
    SortedSet<Long> more = new TreeSet<>(fingerprints);
    more.add(fingerprint);
    if (more.size() > RecurringTasks.MAX_SCHEDULES) {
      throw new IllegalStateException(
          "a process can declare at most " + RecurringTasks.MAX_SCHEDULES + " schedules");
    }
    return more;
  }
}
