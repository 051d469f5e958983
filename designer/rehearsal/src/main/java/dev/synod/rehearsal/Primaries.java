package dev.synod.rehearsal;

import dev.synod.deployment.NamedMachine;
import dev.synod.design.architecture.Configuration.Product;
import dev.synod.design.rehearsal.RehearsalResult.Hit;
import dev.synod.design.rehearsal.RehearsalResult.Target;
import dev.synod.rehearsal.machine.Machine;
import dev.synod.rehearsal.machine.MachineRoom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes that accept writes at one moment. Each node is asked for its role, because earlier
 * faults and elections move the primary away from where the design puts it.
 *
 * @param byEngine the primaries by the directory of their engine; engines without a single primary
 *     or leader have no entry
 */
record Primaries(List<NamedMachine> machines, Map<String, List<String>> byEngine) {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration ELECTION = Duration.ofSeconds(20);

  private static final String POSTGRESQL =
      "[ \"$(runuser -u postgres -- psql -Atc 'SELECT pg_is_in_recovery()')\" = f ]";
  private static final String MYSQL =
      "[ \"$($(command -v mariadb || echo mysql) -Nse 'SELECT @@read_only')\" = 0 ]";
  private static final String REDIS = "sh cli.sh INFO replication | grep role:master";
  private static final String ETCD =
      """
      . ./etcdctl.sh
      ETCDCTL_ENDPOINTS=https://$(hostname):2379 etcdctl endpoint status -w fields |
        awk '$1 == "\\"MemberID\\"" { id = $3 "" } $1 == "\\"Leader\\"" { leader = $3 "" }
          END { exit !(id != "" && id == leader) }'
      """;
  private static final String ZOOKEEPER =
      """
      echo srvr | timeout 5 openssl s_client -quiet -verify_quiet -connect $(hostname):2281 \\
        -cert server.crt -key server.key -CAfile ca.crt | grep -E 'Mode: (leader|standalone)'
      """;

  /** The members of a shard listen on 27018; in a sharded cluster, 27017 is a router. */
  private static final String MONGODB =
      """
      options='directConnection=true&tls=true&tlsCAFile=ca.crt'
      for port in 27018 27017; do
        mongosh --quiet "mongodb://localhost:$port/?$options" \\
          --eval 'const me = db.hello(); quit(me.setName && me.isWritablePrimary ? 0 : 1)' && exit
      done
      false
      """;

  /** Asks all nodes, and waits for an election that is under way. */
  static Primaries ask(RehearsalPlan plan, MachineRoom room) {
    Map<String, List<String>> byEngine = new LinkedHashMap<>();
    for (String engine : plan.operations().keySet()) {
      probe(plan.product(engine))
          .ifPresent(probe ->
              Waiting.until(
                  ELECTION,
                  () -> {
                    List<String> found = answering(plan, room, engine, probe);
                    byEngine.put(engine, found);
                    return !found.isEmpty();
                  }));
    }
    return new Primaries(plan.machines(), byEngine);
  }

  private static List<String> answering(
      RehearsalPlan plan, MachineRoom room, String engine, String probe) {
    return plan.machines().stream()
        .filter(machine -> machine.cluster().equals(engine) && machine.role().keepsData())
        .map(machine -> room.machine(machine.name()))
        .filter(Machine::isRunning)
        .filter(machine -> machine.type("cd /srv/" + engine + "\n" + probe, LIMIT).succeeded())
        .map(Machine::name)
        .toList();
  }

  /** Commands that succeed on a primary only; empty if every node accepts writes. */
  private static Optional<String> probe(Product product) {
    return Optional.ofNullable(
        switch (product) {
          case POSTGRESQL, PATRONI -> POSTGRESQL;
          case MARIADB, MYSQL -> MYSQL;
          case REDIS -> REDIS;
          case ETCD -> ETCD;
          case ZOOKEEPER -> ZOOKEEPER;
          case MONGODB -> MONGODB;
          case COCKROACHDB,
              YUGABYTEDB,
              CASSANDRA,
              BFTSMART,
              MANAGED_POSTGRESQL,
              CLOUDNATIVEPG,
              MANAGED_MYSQL,
              MANAGED_REDIS,
              MONGODB_ATLAS,
              SPANNER,
              DYNAMODB,
              COSMOS_DB ->
              null;
        });
  }

  /** The directories of the engines that have machines. */
  List<String> engines() {
    return machines.stream().map(NamedMachine::cluster).distinct().toList();
  }

  /** What a failure would hit of an engine now. */
  Target target(Failure failure, String engine) {
    boolean isStruck =
        machines.stream()
            .anyMatch(
                each -> each.cluster().equals(engine) && failure.machines().contains(each.name()));
    List<String> primaries = byEngine.get(engine);
    if (primaries == null) {
      return new Target(isStruck ? Hit.PEER : Hit.NOTHING, List.of());
    }
    if (!isStruck || primaries.isEmpty()) {
      return new Target(isStruck ? Hit.UNKNOWN : Hit.NOTHING, primaries);
    }
    boolean isHit = primaries.stream().anyMatch(failure.machines()::contains);
    return new Target(isHit ? Hit.PRIMARY : Hit.OTHER_NODE, primaries);
  }
}
