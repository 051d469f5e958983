package microraft;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import io.microraft.RaftConfig;
import java.util.List;

/** The service provider that {@code synod prove microraft --jar ...} loads. */
public final class MicroRaftFamily implements Family {

  @Override
  public String name() {
    return "microraft";
  }

  @Override
  public List<String> milestones() {
    return List.of("term-stored", "applied", "snapshot-taken", "snapshot-installed");
  }

  /**
   * Randomizes MicroRaft's limits. They are far below its defaults, so that a run with a few
   * hundred operations reaches them.
   */
  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    boolean snapshots = choices.word("snapshots", List.of("yes", "no"), "yes").equals("yes");
    long snapshotEvery =
        snapshots
            ? choices.between("snapshot-every", 3, 200, 50)
            : RaftConfig.DEFAULT_COMMIT_COUNT_TO_TAKE_SNAPSHOT;
    RaftConfig config =
        RaftConfig.newBuilder()
            .setLeaderElectionTimeoutMillis(MicroRaft.ELECTION_TIMEOUT.toMillis())
            .setLeaderHeartbeatPeriodSecs(1)
            .setLeaderHeartbeatTimeoutSecs(2)
            .setCommitCountToTakeSnapshot((int) snapshotEvery)
            .setMaxPendingLogEntryCount((int) choices.between("max-pending", 5, 200, 20))
            .setAppendEntriesRequestBatchSize((int) choices.between("batch", 1, 20, 10))
            .setTransferSnapshotsFromFollowersEnabled(choices.either("follower-snapshots", true))
            .build();
    return new MicroRaft(deployment, config);
  }
}
