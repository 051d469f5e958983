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

  /** A cluster that works on fewer requests at a time cannot keep up with its clients' retries. */
  private static final int FEWEST_IN_PROGRESS = 8;

  @Override
  public String name() {
    return "pbft";
  }

  @Override
  public List<String> milestones() {
    return NamedMilestone.kinds(PbftMilestone.class);
  }

  /**
   * Users may set large windows, but seeds draw small ones beside the usual: requests then share
   * batches, and short runs reach many checkpoints. A number of parallel batches that a user sets
   * does not follow the drawn size of batches, and may be too small for the load.
   */
  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    long election = deployment.electionTimeoutNanos();
    int batch = (int) choices.between("batch-requests", 1, 64, 64);
    int fewest = Math.ceilDiv(FEWEST_IN_PROGRESS, batch);
    long parallel = choices.between("parallel-batches", fewest, fewest + 2, 256);
    long interval = choices.between("checkpoint-interval", 4, 16, 128);
    PbftConfig config =
        new PbftConfig(
            deployment.voters(),
            batch,
            (int) choices.number("parallel-batches", 4, 256, parallel),
            (int) choices.number("checkpoint-interval", 4, 128, interval),
            choices.between("timeout-nanos", election, 2 * election, election),
            choices.number("first-view", 0, ConfigChecks.HIGHEST_FIRST_VALUE, 0),
            SessionLimits.chosen(choices));
    int members = config.members().size();
    return new Pbft(config, (int) choices.number("byzantine", 0, members, config.faulty()));
  }
}
