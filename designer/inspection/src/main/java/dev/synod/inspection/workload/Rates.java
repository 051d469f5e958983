package dev.synod.inspection.workload;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.Snapshot.Counters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What applications do to a table, a second. */
public record Rates(double reads, double inserts, double updates, double deletes) {

  public static final Rates NONE = new Rates(0, 0, 0, 0);

  public double writes() {
    return inserts + updates + deletes;
  }

  public double all() {
    return reads + writes();
  }

  /** The rates of a server and a replica together, on which the same writes happen. */
  Rates withReplica(Rates replica) {
    return new Rates(
        reads + replica.reads,
        Math.max(inserts, replica.inserts),
        Math.max(updates, replica.updates),
        Math.max(deletes, replica.deletes));
  }

  /**
   * The rates between two snapshots, by table; empty if the counters began again in between.
   *
   * <p>An update and a delete search for their row first, which is no read. Neither is the search
   * for the parent of a new row, nor that for the children of a deleted one: the server does both
   * to check a reference.
   */
  public static Map<String, Rates> between(Schema schema, Snapshot first, Snapshot second) {
    double seconds = second.seconds() - first.seconds();
    if (seconds <= 0 || !first.epoch().equals(second.epoch())) {
      return Map.of();
    }
    Map<String, Counters> changes = new TreeMap<>();
    second
        .tables()
        .forEach((table, now) -> {
          Counters before = first.tables().getOrDefault(table, Counters.NONE);
          changes.put(
              table,
              new Counters(
                  now.scans() - before.scans(),
                  now.inserts() - before.inserts(),
                  now.updates() - before.updates(),
                  now.deletes() - before.deletes()));
        });
    boolean fell =
        changes.values().stream()
            .anyMatch(change ->
                change.scans() < 0
                    || change.inserts() < 0
                    || change.updates() < 0
                    || change.deletes() < 0);
    List<Reference> checked = second.checksCounted() ? schema.references() : List.of();
    return fell ? Map.of() : perSecond(checked, changes, seconds);
  }

  private static Map<String, Rates> perSecond(
      List<Reference> references, Map<String, Counters> changes, double seconds) {
    Map<String, Long> checks = new TreeMap<>();
    for (Reference each : references) {
      long inserts = changes.getOrDefault(each.table(), Counters.NONE).inserts();
      long deletes = changes.getOrDefault(each.parent(), Counters.NONE).deletes();
      checks.merge(each.parent(), inserts, Long::sum);
      checks.merge(each.table(), deletes, Long::sum);
    }
    Map<String, Rates> rates = new TreeMap<>();
    changes.forEach((table, change) -> {
      long reads =
          change.scans() - change.updates() - change.deletes() - checks.getOrDefault(table, 0L);
      rates.put(
          table,
          new Rates(
              Math.max(0, reads) / seconds,
              change.inserts() / seconds,
              change.updates() / seconds,
              change.deletes() / seconds));
    });
    return rates;
  }
}
