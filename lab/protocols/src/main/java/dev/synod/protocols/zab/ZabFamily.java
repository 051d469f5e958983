package dev.synod.protocols.zab;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.replication.Compaction;
import dev.synod.protocols.store.SessionLimits;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates Zab ensembles with various configurations. */
public final class ZabFamily implements Family {

  @Override
  public String name() {
    return "zab";
  }

  @Override
  public List<String> milestones() {
    return ZabMilestone.KINDS;
  }

  @Override
  public SortedMap<String, List<String>> variants() {
    SortedMap<String, List<String>> variants = new TreeMap<>();
    variants.put("syncs", List.of("unconfirmed"));
    variants.put("observers", List.of("1", "2"));
    return variants;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    long pings = choices.between("pings-per-election-timeout", 3, 10, 10);
    return new Zab(
        new ZabConfig(
            withObservers(deployment, choices),
            Math.max(1, deployment.electionTimeoutNanos() / pings),
            choices
                .word("syncs", List.of("confirmed", "unconfirmed"), "confirmed")
                .equals("confirmed"),
            Compaction.chosen(
                choices,
                "compaction-transactions",
                "retained-transactions",
                new Compaction(10_000, 500)),
            (int) choices.between("outstanding-transactions", 2, 512, 1_000),
            choices.number("first-counter", 1, ZabConfig.HIGHEST_FIRST_COUNTER, 1),
            SessionLimits.chosen(choices)));
  }

  /** The last of the voters may be observers instead, as long as three are left. */
  private static Deployment withObservers(Deployment deployment, Choices choices) {
    List<NodeId> all = deployment.voters();
    long observers = choices.number("observers", 0, Math.max(0, all.size() - 3), 0);
    int voters = all.size() - (int) observers;
    return new Deployment(
        all.subList(0, voters),
        Stream.concat(all.stream().skip(voters), deployment.learners().stream()).toList(),
        deployment.electionTimeoutNanos(),
        deployment.clockDriftPerMillion(),
        deployment.places());
  }
}
