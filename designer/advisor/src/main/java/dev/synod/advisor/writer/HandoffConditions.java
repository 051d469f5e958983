package dev.synod.advisor.writer;

import dev.synod.core.topology.Place;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Consensus;
import dev.synod.design.architecture.ClassDesign.Promotion;
import dev.synod.design.architecture.ClassDesign.Reads;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design.Handoff;
import dev.synod.design.architecture.Environment;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.architecture.OperationDesign.AnsweredBy;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The conditions that other teams must meet for the design to hold. */
final class HandoffConditions {

  /** From so many writes a second on, data usually comes through a log. */
  private static final double MANY_WRITES = 20_000;

  private final Requirements requirements;
  private final List<ClassDesign> classes;
  private final List<Handoff> handoffs = new ArrayList<>();

  private HandoffConditions(Requirements requirements, List<ClassDesign> classes) {
    this.requirements = requirements;
    this.classes = classes;
  }

  static List<Handoff> of(
      Requirements requirements,
      List<ClassDesign> classes,
      List<Deployment> deployments,
      Environment environment) {
    HandoffConditions handoffs = new HandoffConditions(requirements, classes);
    List<Deployment> own = deployments.stream().filter(each -> each.service() == null).toList();
    if (!own.isEmpty()) {
      handoffs.machines(own, environment);
      handoffs.leaders(own);
      handoffs.clocks(environment);
    }
    if (!classes.isEmpty()) {
      handoffs.routing();
      handoffs.callers();
      handoffs.log();
      handoffs.residency();
    }
    return handoffs.handoffs;
  }

  private void add(
      String to, String kind, List<String> requires, List<String> forbids, String acceptance) {
    if (!requires.isEmpty()) {
      handoffs.add(new Handoff(to, kind, requires, forbids, List.of(acceptance)));
    }
  }

  private void machines(List<Deployment> deployments, Environment environment) {
    List<String> requires = new ArrayList<>();
    for (Deployment each : deployments) {
      Map<Place, Integer> counts = new LinkedHashMap<>();
      each.machines().forEach(some -> counts.merge(some.place(), some.count(), Integer::sum));
      requires.add(
          each.id()
              + ": "
              + counts.entrySet().stream()
                  .map(some -> some.getValue() + " in " + some.getKey())
                  .collect(Collectors.joining(", ")));
    }
    requires.add(
        "the 99th percentile of an fsync is at most %s ms"
            .formatted(Formatting.plain(Formatting.millis(environment.fsync().quantile(0.99)))));
    add(
        "cloud",
        "machines",
        requires,
        List.of(
            "two copies of the same data in one zone",
            "disks that acknowledge an fsync before the data is durable"),
        "measure round trips, fsyncs and operations a second on the machines, and run the design"
            + " again with these figures");
  }

  private void leaders(List<Deployment> deployments) {
    List<String> requires = new ArrayList<>();
    for (ClassDesign each : classes) {
      if (deployments.stream().noneMatch(own -> own.classes().contains(each.id()))) {
        continue;
      }
      Promotion promotion = each.replication().promotion();
      Replica leader = each.replication().leading().orElse(null);
      if (promotion == Promotion.MANUAL && leader != null) {
        requires.add(
            "%s: an operator on call promotes a standby when %s is lost, after confirming that it"
                    .formatted(each.id(), leader.place())
                + " is down");
      } else if (promotion != null && leader != null && spansRegions(each)) {
        requires.add(
            "%s: leadership moves back to %s once that region has recovered"
                .formatted(each.id(), leader.region()));
      }
    }
    add(
        "operations",
        "leadership",
        requires,
        List.of("two primaries at the same time"),
        "after a drill that stops the leader, the designed leader leads again; until then the"
            + " predicted latencies do not hold");
  }

  /** Within a region, each leader answers about as fast as the designed one. */
  private static boolean spansRegions(ClassDesign design) {
    return design.replication().replicas().stream().map(Replica::region).distinct().count() > 1;
  }

  private void clocks(Environment environment) {
    List<String> requires = new ArrayList<>();
    Double drift = environment.clockDriftPpm();
    if (drift != null
        && classes.stream().map(ClassDesign::consensus).anyMatch(HandoffConditions::leases)) {
      requires.add(
          "the monotonic clock of every machine runs within %s parts per million of true time"
              .formatted(Formatting.plain(drift)));
    }
    Double skew = requirements.clockSkewBoundMs();
    if (skew != null) {
      requires.add(
          "the clocks of any two machines are at most %s ms apart; engines that compare clocks are"
                  .formatted(Formatting.plain(skew))
              + " set to that bound");
    }
    add(
        "operations",
        "clocks",
        requires,
        List.of("live migration of virtual machines, unless their clocks stay within the bound"),
        "monitoring of the offset and drift that the time service reports, with an alert at the"
            + " bound");
  }

  private static boolean leases(@Nullable Consensus consensus) {
    return consensus != null && consensus.reads() == Reads.LEASE;
  }

  /** Availability counts on clients whose region is out being sent to another one. */
  private void routing() {
    if (requirements.regions().size() > 1) {
      add(
          "cloud",
          "routing",
          List.of(
              "users of a region that is down are routed to another region of the requirements",
              "users stay with one region while it is up"),
          List.of("spreading the calls of one session over several regions"),
          "a drill takes a region down, and other regions serve its users within minutes");
    }
  }

  private void callers() {
    List<String> requires = new ArrayList<>();
    for (ClassDesign each : classes) {
      each.operations().stream()
          .filter(operation -> operation.answeredBy() == AnsweredBy.NEAREST_COPY)
          .forEach(operation ->
              requires.add(
                  "%s.%s reads the nearest copy, so its callers must accept stale values"
                      .formatted(each.id(), operation.operation())));
    }
    requires.add("calls use the timeouts, retries and limits that the design lists under calls");
    requires.add("a retry after an unknown outcome uses the same idempotency key");
    add(
        "application",
        "calls",
        requires,
        List.of("retries in more than one layer"),
        "a called service returns errors for a minute, and its load stays below 1.2 times the"
            + " normal load");
  }

  private void log() {
    List<String> requires = new ArrayList<>();
    for (ClassDesign each : classes) {
      double writes =
          each.workload().stream()
              .filter(load -> load.access() == ClassDesign.Access.WRITE)
              .flatMap(load -> load.perSecond().values().stream())
              .mapToDouble(Double::doubleValue)
              .sum();
      if (writes >= MANY_WRITES) {
        String key = each.partitioning() == null ? "its key" : each.partitioning().key();
        requires.add(
            "%s: if a log such as Kafka feeds it, events are keyed by %s, have three copies, and"
                    .formatted(each.id(), key)
                + " are acknowledged by two (acks=all, min.insync.replicas=2)");
      }
    }
    add(
        "kafka",
        "event-log",
        requires,
        List.of("unclean leader election"),
        "a broker is killed under load, and every acknowledged event arrives");
  }

  private void residency() {
    List<String> requires = new ArrayList<>();
    for (DataClass data : requirements.dataClasses()) {
      if (data.residency() != null) {
        requires.add(
            "%s: backups, logs and exports stay in %s too"
                .formatted(data.id(), String.join(", ", data.residency().mustStayIn())));
      }
    }
    add(
        "security",
        "residency",
        requires,
        List.of("encryption keys that are held outside these areas"),
        "an inventory of all machines that hold a copy lists no other area");
  }
}
