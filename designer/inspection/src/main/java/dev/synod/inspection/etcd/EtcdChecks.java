package dev.synod.inspection.etcd;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * All questions to a member of etcd.
 *
 * @param members asks for the list of members
 * @param alarms asks for the list of alarms
 */
record EtcdChecks(Metrics metrics, Supplier<JsonNode> members, Supplier<JsonNode> alarms) {

  private static final double FULL_QUOTA = 0.8;
  private static final long MOST_REVISIONS = 100_000;
  private static final double SLOW_FSYNC_MILLIS = 10;
  private static final int FEWEST_FSYNCS = 100;

  static final Check<EtcdChecks> ONE_COPY =
      new Check<>(
          "replicas",
          "Loss of all writes since the last backup on server failure",
          Danger.ALL_WRITES,
          "a single voting member",
          "grow the cluster to three members with etcdctl member add",
          EtcdChecks::copies);

  static final Check<EtcdChecks> NO_MAJORITY =
      new Check<>(
          "quorum",
          "Loss of quorum on member failure",
          Danger.OUTAGE,
          "no spare voting member is connected",
          "start the missing members; run three or five in total",
          EtcdChecks::majority);

  static final Check<EtcdChecks> NO_LEADER =
      new Check<>(
          "leader",
          "Rejected writes because this member has no leader",
          Danger.OUTAGE,
          "no leader",
          "start a majority of the members and check the network between them",
          EtcdChecks::leader);

  static final Check<EtcdChecks> QUOTA =
      new Check<>(
          "quota",
          "Rejected writes when the space quota is reached",
          Danger.LIMIT,
          "80% of quota-backend-bytes",
          "run etcdctl compact and defragment one member at a time, or raise the quota",
          EtcdChecks::quota);

  static final Check<EtcdChecks> ALARM =
      new Check<>(
          "alarms",
          "Active alarm blocking writes",
          Danger.OUTAGE,
          "any alarm",
          "compact and defragment (NOSPACE) or replace the member (CORRUPT), then run etcdctl alarm"
              + " disarm",
          EtcdChecks::alarm);

  static final Check<EtcdChecks> NO_COMPACTION =
      new Check<>(
          "compaction",
          "Unbounded growth of the revision history",
          Danger.LIMIT,
          "over 100,000 revisions and no compaction",
          "set auto-compaction-retention",
          EtcdChecks::compaction);

  static final Check<EtcdChecks> SLOW_DISK =
      new Check<>(
          "fsync-latency",
          "Slow disk, which delays writes and can trigger elections",
          Danger.LIMIT,
          "fsync p99 over 10 ms",
          "use a faster, dedicated disk",
          EtcdChecks::disk);

  List<Finding> findings() {
    return Check.askAll(
        List.of(ONE_COPY, NO_MAJORITY, NO_LEADER, ALARM, QUOTA, NO_COMPACTION, SLOW_DISK), this);
  }

  private Judgement copies() {
    long voters = voters().size();
    return voters == 0
        ? Judgement.unknown("the server lists no members")
        : Judgement.of(voters == 1, "voting members: " + voters);
  }

  private Judgement leader() {
    return Judgement.of(
            metrics.count("etcd_server_has_leader") == 0,
            "leader changes since startup: "
                + metrics.count("etcd_server_leader_changes_seen_total"))
        .failing(Urgency.NOW);
  }

  /** Their ids, in hexadecimal as in the metrics. */
  private List<String> voters() {
    return members
        .get()
        .path("members")
        .valueStream()
        .filter(member -> !member.path("isLearner").asBoolean(false))
        .map(member -> Long.toHexString(Long.parseUnsignedLong(member.path("ID").asString("0"))))
        .toList();
  }

  private int connected(List<String> voters) {
    String own = metrics.one("etcd_server_id").label("server_id");
    List<String> peers =
        metrics.named("etcd_network_active_peers").stream()
            .filter(peer -> peer.value() > 0)
            .map(peer -> peer.label("Remote"))
            .toList();
    return (int) voters.stream().filter(id -> id.equals(own) || peers.contains(id)).count();
  }

  Redundancy redundancy() {
    List<String> voters = voters();
    int majority = voters.size() / 2 + 1;
    return voters.isEmpty()
        ? Redundancy.UNKNOWN
        : new Redundancy(connected(voters), majority, majority);
  }

  private Judgement majority() {
    List<String> voters = voters();
    int connected = connected(voters);
    int needed = voters.size() / 2 + 1;
    return Judgement.of(
        connected <= needed,
        "%d of %d connected, %d needed".formatted(connected, voters.size(), needed));
  }

  private Judgement alarm() {
    List<String> raised =
        alarms
            .get()
            .path("alarms")
            .valueStream()
            .map(alarm -> alarm.path("alarm").asString(""))
            .distinct()
            .toList();
    return Judgement.of(!raised.isEmpty(), raised.isEmpty() ? "none" : String.join(", ", raised))
        .failing(Urgency.NOW);
  }

  private Judgement quota() {
    long most = metrics.count("etcd_server_quota_backend_bytes");
    long used = metrics.count("etcd_mvcc_db_total_size_in_bytes");
    return Judgement.of(
        most > 0 && used >= FULL_QUOTA * most,
        most > 0 ? "%,.1f of %,.1f MB".formatted(used / 1e6, most / 1e6) : "no quota");
  }

  private Judgement compaction() {
    long now = metrics.count("etcd_debugging_mvcc_current_revision");
    long compacted = Math.max(0, metrics.count("etcd_debugging_mvcc_compact_revision"));
    return Judgement.of(
        compacted == 0 && now > MOST_REVISIONS,
        "revision %,d, %s"
            .formatted(
                now, compacted == 0 ? "never compacted" : "compacted to %,d".formatted(compacted)));
  }

  private Judgement disk() {
    SyncTimer.Reading fsyncs = metrics.fsyncs();
    return fsyncs.count() < FEWEST_FSYNCS
        ? Judgement.unknown("only %s since startup".formatted(Names.count(fsyncs.count(), "fsync")))
        : Judgement.of(
            fsyncs.quantile(0.99) > SLOW_FSYNC_MILLIS,
            "p99 %.1f ms over %,d fsyncs since startup"
                .formatted(fsyncs.quantile(0.99), fsyncs.count()));
  }
}
