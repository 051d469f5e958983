package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.replication.ConfigChecks;
import dev.synod.protocols.replication.NamedMilestone;
import dev.synod.protocols.store.SessionLimits;
import java.util.List;

/** Creates PBFT clusters with various configurations. */
public final class PbftFamily implements Family {

  @Override
  public String name() {
    return "pbft";
  }

  @Override
  public List<String> milestones() {
    return NamedMilestone.kinds(PbftMilestone.class);
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    long election = deployment.electionTimeoutNanos();
    PbftConfig config =
        new PbftConfig(
            deployment.voters(),
            (int) choices.between("batch-requests", 1, 64, 64),
            (int) choices.between("parallel-batches", 4, 16, 256),
            (int) choices.between("checkpoint-interval", 4, 64, 128),
            choices.between("timeout-nanos", election, 2 * election, election),
            choices.number("first-view", 0, ConfigChecks.HIGHEST_FIRST_VALUE, 0),
            SessionLimits.chosen(choices));
    int members = config.members().size();
    return new Pbft(config, (int) choices.number("byzantine", 0, members, config.faulty()));
  }
}
