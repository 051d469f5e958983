package dev.synod.pages.design;

import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Consensus;
import dev.synod.design.architecture.ClassDesign.PartitionOutcome;
import dev.synod.design.architecture.ClassDesign.Rejected;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.ClassDesign.Replication;
import dev.synod.design.architecture.ClassDesign.Sides;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Deployment.Charge;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.OperationDesign;
import dev.synod.design.architecture.Partitioning;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Words;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The wording of designs, for the terminal and the page. */
public final class DesignWords {

  /** The causes of outages that predictions of availability count. */
  public static final String COUNTED_OUTAGES =
      "Outages are those of machines, zones and regions, not of deployments, people or bugs.";

  private DesignWords() {}

  /**
   * 5 machines: 2 each in ca-central-1, us-west-1; 1 in eu-west-1. Empty if providers run them all.
   */
  static String machines(List<Deployment> deployments) {
    Map<String, Integer> regions = new LinkedHashMap<>();
    deployments.stream()
        .filter(deployment -> deployment.service() == null)
        .flatMap(deployment -> deployment.machines().stream())
        .forEach(machines -> regions.merge(machines.region(), machines.count(), Integer::sum));
    Map<Integer, List<String>> counts = new TreeMap<>(Comparator.reverseOrder());
    regions.forEach(
        (region, count) -> counts.computeIfAbsent(count, each -> new ArrayList<>()).add(region));
    List<String> words = new ArrayList<>();
    counts.forEach((count, some) ->
        words.add(count + (some.size() == 1 ? " in " : " each in ") + String.join(", ", some)));
    if (regions.isEmpty()) {
      return "";
    }
    return regions.size() == 1
        ? types(deployments) + " in " + regions.keySet().iterator().next()
        : types(deployments) + ": " + String.join("; ", words);
  }

  /** 2 m6i.large and 3 t3.medium; 5 machines where the types are not known. */
  private static String types(List<Deployment> deployments) {
    Map<String, Integer> types = new LinkedHashMap<>();
    deployments.stream()
        .filter(deployment -> deployment.service() == null)
        .flatMap(deployment -> deployment.machines().stream())
        .forEach(some ->
            types.merge(some.type() == null ? "" : some.type(), some.count(), Integer::sum));
    return QuantityWords.list(
        types.entrySet().stream()
            .map(type ->
                type.getKey().isEmpty()
                    ? count(type.getValue(), "machine")
                    : type.getValue() + " " + type.getKey())
            .toList());
  }

  /** 65.7 million read request units at 0.125 US dollars. */
  static String of(Charge charge) {
    return "%s %s at %s US dollars"
        .formatted(
            number(charge.amount()),
            charge.unit(),
            BigDecimal.valueOf(charge.dollars()).stripTrailingZeros().toPlainString());
  }

  /** A managed service, with the instances that it is charged by. */
  static String service(Deployment deployment) {
    String type = deployment.machines().getFirst().type();
    int count = deployment.machines().stream().mapToInt(Deployment.Machines::count).sum();
    return type == null
        ? deployment.engine()
        : "%s (%d %s)".formatted(deployment.engine(), count, type);
  }

  /** Dollars a month, without cents. */
  public static String dollars(Quantity costPerMonth) {
    return whole(costPerMonth.value()) + " US dollars a month";
  }

  /** An amount without decimals, such as dollars without cents: 4,057. */
  public static String whole(double amount) {
    return String.format(Locale.ROOT, "%,.0f", amount);
  }

  /** The utilisation of a machine: 43 %, less than 1 %. */
  public static String busy(double utilisation) {
    return utilisation < 0.01
        ? "less than 1 %"
        : String.format(Locale.ROOT, "%.0f %%", 100 * utilisation);
  }

  /** The replication: Raft, a primary with standbys. */
  public static String replication(ClassDesign dataClass) {
    Consensus consensus = dataClass.consensus();
    if (consensus == null) {
      return scheme(dataClass.replication());
    }
    return switch (consensus.protocol()) {
      case RAFT -> "Raft";
      case PBFT -> "PBFT";
    };
  }

  private static String scheme(Replication replication) {
    return switch (replication.scheme()) {
      case SINGLE_SERVER -> "one server";
      case PRIMARY_STANDBY -> "a primary with standbys";
      case SINGLE_LEADER -> "a leader";
      case FOLLOWER_READS -> "a leader, with reads from the nearest copy";
      case LEADERLESS -> "quorums without a leader";
      case ABD -> "a register without a leader (ABD)";
      case LEADERLESS_CONSENSUS -> "consensus without a leader";
      case BYZANTINE -> "agreement of two thirds";
      case MULTI_LEADER ->
          replication.replicas().stream().map(Replica::region).distinct().count() == 1
              ? "quorums without a leader"
              : "a leader in every region, merged afterwards";
    };
  }

  /** The places of the copies, with their roles: us-east-1/a (leader), b; eu-west-1/a. */
  public static String places(Replication replication) {
    Map<String, List<String>> zones = new LinkedHashMap<>();
    for (Replica each : replication.replicas()) {
      String role = role(each, replication);
      zones
          .computeIfAbsent(each.region(), region -> new ArrayList<>())
          .add(each.zone() + (role.isEmpty() ? "" : " (" + role + ")"));
    }
    return zones.entrySet().stream()
        .map(each -> each.getKey() + "/" + String.join(", ", each.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** The role of a copy: the leader, a standby; empty for an ordinary copy. */
  static String role(Replica replica, Replication replication) {
    if (replication.leading().filter(replica::equals).isPresent()) {
      return FailureWords.leader(replication.scheme());
    }
    return replica.role() == null ? "" : Words.of(replica.role());
  }

  /** The copies that answer an operation. */
  static String answers(OperationDesign operation, ClassDesign dataClass) {
    return switch (operation.answeredBy()) {
      case LEADER -> "the " + FailureWords.leader(dataClass.replication().scheme());
      case NEAREST_COPY -> "the nearest copy";
      case REGION_QUORUM -> copies(operation.copies()) + " of the nearest region";
      case QUORUM ->
          "%d of %s"
              .formatted(operation.copies(), copies(dataClass.replication().replicas().size()));
    };
  }

  /** The partitioning in words, with the limit of a single key. */
  public static String of(Partitioning partitioning) {
    return "%s of %s, in %s on %s of machines; one key takes at most %s operations a second"
        .formatted(
            Words.of(partitioning.scheme()),
            partitioning.key(),
            count(partitioning.partitions(), "partition"),
            count(partitioning.groups(), "group"),
            whole(partitioning.hotKeyLimit().value()));
  }

  /** Why a candidate was rejected, with the violated bound. */
  public static String of(Rejected rejected) {
    return Words.plain(Alternatives.why(rejected));
  }

  /** The effect of a partition that isolates a region; empty if not known. */
  static String cutOff(ClassDesign dataClass) {
    Set<String> callers = new HashSet<>();
    dataClass.workload().forEach(load -> callers.addAll(load.perSecond().keySet()));
    return cutOff(
        dataClass.partitions().stream()
            .map(each ->
                new PartitionOutcome(
                    each.isolated(),
                    of(callers, each.reads()),
                    of(callers, each.writes()),
                    each.consequence(),
                    each.basis()))
            .toList());
  }

  /** Only the regions that have clients. */
  private static Sides of(Set<String> callers, Sides sides) {
    return new Sides(
        sides.available().stream().filter(callers::contains).toList(),
        sides.unavailable().stream().filter(callers::contains).toList());
  }

  static String cutOff(List<PartitionOutcome> partitions) {
    Map<String, List<String>> effects = new LinkedHashMap<>();
    for (PartitionOutcome each : partitions) {
      effects.computeIfAbsent(effect(each), effect -> new ArrayList<>()).add(each.isolated());
    }
    List<String> words = new ArrayList<>();
    effects.forEach((effect, regions) ->
        words.add(
            "while %s is cut off, %s"
                .formatted(
                    effects.size() == 1 && regions.size() > 1
                        ? "any one region"
                        : String.join(" or ", regions),
                    effect)));
    return String.join("; ", words);
  }

  private static String effect(PartitionOutcome partition) {
    String reads = failing(partition.reads(), partition.isolated());
    String writes = failing(partition.writes(), partition.isolated());
    if (reads.equals(writes)) {
      return reads.isEmpty() ? "all operations go on" : "operations fail " + reads;
    }
    if (reads.isEmpty()) {
      return "writes fail " + writes;
    }
    return "reads fail " + reads + (writes.isEmpty() ? "" : ", writes " + writes);
  }

  private static String failing(Sides sides, String isolated) {
    List<String> regions = sides.unavailable();
    if (regions.isEmpty()) {
      return "";
    }
    if (sides.available().isEmpty()) {
      return "in all regions";
    }
    if (regions.equals(List.of(isolated))) {
      return "there";
    }
    return sides.available().equals(List.of(isolated))
        ? "in all others"
        : "in " + String.join(", ", regions);
  }

  /** A figure in readable units: 30 min, 70 %. */
  public static String of(Quantity figure) {
    return Words.plain(QuantityWords.spoken(figure));
  }

  /** A number with its unit: 70.4 ms, 1 region. */
  public static String amount(double value, String unit) {
    return Words.plain(QuantityWords.value(value, unit));
  }

  /** The additional latency of an operation: 61.3 ms. */
  public static String cost(Quantity longer) {
    return longer.value() <= 0 ? "nothing" : amount(longer.value(), longer.unit());
  }

  /** The pattern of a transaction with its latency: two-phase commit, p99 5.6–143 ms. */
  public static String of(TransactionDesign transaction) {
    DoubleSummaryStatistics tails =
        transaction.latency().stream()
            .mapToDouble(TransactionDesign.Latency::p99Ms)
            .summaryStatistics();
    return of(transaction.pattern())
        + (tails.getCount() == 0 ? "" : ", p99 " + ClassSummary.range(tails));
  }

  /** The figures of a conflict, each behind its name. */
  public static List<String> numbers(Conflict conflict) {
    return QuantityWords.numbers(conflict).stream().map(Words::plain).toList();
  }

  /** The name of a transaction pattern. */
  public static String of(Pattern pattern) {
    return switch (pattern) {
      case INDEPENDENT -> "independent calls, no transaction";
      case LOCAL -> "one transaction of one engine";
      case TWO_PHASE_COMMIT -> "two-phase commit";
      case ESCROW -> "escrow, each region takes from a share of its own";
      case SAGA -> "saga, each step commits alone";
    };
  }

  private static String copies(int count) {
    return count + (count == 1 ? " copy" : " copies");
  }

  /** A number of things: 3 machines. */
  public static String count(long number, String one) {
    return Numbers.count(number) + " " + one + (number == 1 ? "" : "s");
  }

  static String number(double value) {
    return String.format(
        Locale.ROOT, value < 10 && value != Math.rint(value) ? "%.1f" : "%,.0f", value);
  }
}
