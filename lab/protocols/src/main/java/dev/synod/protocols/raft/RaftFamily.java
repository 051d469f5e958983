package dev.synod.protocols.raft;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import java.util.List;

/** Creates Raft clusters with various configurations. */
public final class RaftFamily implements Family {

  private static final long DRIFT_LIMIT = 500_000;

  @Override
  public String name() {
    return "raft";
  }

  @Override
  public List<String> milestones() {
    return RaftMilestone.KINDS;
  }

  @Override
  public boolean reconfigures() {
    return true;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    RaftConfig usual = RaftConfig.usual(deployment);
    long election = deployment.electionTimeoutNanos();
    boolean single = choices.either("one-entry-per-message", false);
    int batch = single ? 1 : (int) choices.between("batch-entries", 1, 64, usual.batchEntries());
    long heartbeats = choices.between("heartbeats-per-election-timeout", 2, 10, 10);
    return new Raft(
        usual
            .withHeartbeat(
                choices.number(
                    "heartbeat-nanos", 1, election / 2, Math.max(1, election / heartbeats)))
            .withPreVote(choices.either("pre-vote", usual.preVote()))
            .withLeaseReads(leaseReads(usual, choices))
            .withReplication(
                batch,
                (int) choices.between("pipeline-messages", 1, 16, usual.pipelineMessages()),
                (int) choices.between("uncommitted-entries", 64, 512, usual.uncommittedEntries()))
            .withCompaction(
                (int) choices.between("compaction-entries", 4, 128, usual.compactionEntries()),
                (int) choices.between("retained-entries", 0, 64, usual.retainedEntries()))
            .withSessions(
                (int) choices.between("session-limit", 16, 64, usual.sessionLimit()),
                (int) choices.between("answer-limit", 8, 64, usual.answerLimit())));
  }

  /** Whether leaders answer reads by a lease, which needs clocks with bounded drift. */
  public static boolean leaseReads(RaftConfig usual, Choices choices) {
    long drift = usual.deployment().clockDriftPerMillion();
    if (drift >= 0 && drift <= DRIFT_LIMIT) {
      return choices.either("lease-reads", usual.leaseReads());
    }
    return choices.word("lease-reads", List.of("no"), "no").equals("yes");
  }
}
