package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import java.util.List;

/** Creates Multi-Paxos clusters with various configurations. */
public final class PaxosFamily implements Family {

  @Override
  public String name() {
    return "paxos";
  }

  @Override
  public List<String> milestones() {
    return PaxosMilestone.KINDS;
  }

  @Override
  public boolean reconfigures() {
    return true;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    PaxosConfig usual = PaxosConfig.usual(deployment);
    long election = deployment.electionTimeoutNanos();
    boolean single = choices.either("one-slot-per-message", false);
    long heartbeats = choices.between("heartbeats-per-election-timeout", 2, 10, 10);
    return new Paxos(
        new PaxosConfig(
            deployment,
            choices.number("heartbeat-nanos", 1, election / 2, Math.max(1, election / heartbeats)),
            leaseReads(usual, choices),
            (int) choices.between("window-slots", 1, 128, usual.windowSlots()),
            single ? 1 : (int) choices.between("batch-slots", 1, 64, usual.batchSlots()),
            (int) choices.between("pipeline-messages", 1, 16, usual.pipelineMessages()),
            (int) choices.between("queued-commands", 64, 512, usual.queuedCommands()),
            (int) choices.between("compaction-slots", 4, 128, usual.compactionSlots()),
            (int) choices.between("retained-slots", 0, 64, usual.retainedSlots()),
            (int) choices.between("session-limit", 16, 64, usual.sessionLimit()),
            (int) choices.between("answer-limit", 8, 64, usual.answerLimit())));
  }

  /** Whether leaders answer reads by a lease, which needs clocks with bounded drift. */
  private static boolean leaseReads(PaxosConfig usual, Choices choices) {
    long drift = usual.deployment().clockDriftPerMillion();
    if (drift >= 0 && drift <= PaxosConfig.DRIFT_LIMIT) {
      return choices.either("lease-reads", usual.leaseReads());
    }
    return choices.word("lease-reads", List.of("no"), "no").equals("yes");
  }
}
