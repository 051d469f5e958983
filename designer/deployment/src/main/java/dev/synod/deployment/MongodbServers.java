package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import dev.synod.design.architecture.Deployment.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The servers of MongoDB. Each shard is a replica set. The config servers run beside the servers of
 * the first shard, so that they survive whatever the data survive, and each machine has a router.
 */
record MongodbServers(Cluster cluster) {

  /** The ports that MongoDB's programs use by default. */
  private static final int CLIENTS = 27017;

  private static final int SHARDS = 27018;
  private static final int CONFIG = 27019;

  boolean isSharded() {
    return cluster.engine().contains("sharded");
  }

  EngineFiles.Ports ports() {
    return new EngineFiles.Ports(
        List.of(CLIENTS), isSharded() ? List.of(SHARDS, CONFIG) : List.of());
  }

  List<BuildFile> files() {
    List<BuildFile> files = new ArrayList<>();
    files.add(cluster.file("mongod.conf", settings(isSharded() ? "shardsvr" : "")));
    files.add(cluster.file("mongod.service", unit("mongod", "mongod", "", " --replSet ${SET}")));
    if (isSharded()) {
      files.add(cluster.file("config.conf", settings("configsvr")));
      files.add(cluster.file("mongos.conf", router()));
      String hosts =
          configServers().stream()
              .map(machine -> "ConditionHost=|%s\n".formatted(machine.name()))
              .collect(Collectors.joining());
      files.add(cluster.file("config.service", unit("config", "mongod", hosts, "")));
      files.add(cluster.file("mongos.service", unit("mongos", "mongos", "", "")));
    }
    files.add(cluster.file("sets", sets()));
    files.add(cluster.file("initiate.js", initiate()));
    return files;
  }

  /** The members of each shard by its name: the design has as many machines at each place. */
  Map<String, List<Machine>> shards() {
    int count = isSharded() ? cluster.deployment().machines().getFirst().count() : 1;
    Map<String, List<Machine>> shards = new LinkedHashMap<>();
    List<Machine> machines = cluster.copies();
    for (int i = 0; i < machines.size(); i++) {
      String name = cluster.name() + (isSharded() ? "-shard-" + (i % count + 1) : "");
      shards.computeIfAbsent(name, each -> new ArrayList<>()).add(machines.get(i));
    }
    return shards;
  }

  List<Machine> configServers() {
    return shards().values().iterator().next().stream().filter(MongodbServers::votes).toList();
  }

  private String configName() {
    return cluster.name() + "-config";
  }

  /** The options of a connection, after the names of the machines. */
  String options() {
    return (isSharded() ? "" : "replicaSet=%s&".formatted(cluster.name())) + "tls=true";
  }

  private String settings(String role) {
    boolean config = role.equals("configsvr");
    int port = config ? CONFIG : role.isEmpty() ? CLIENTS : SHARDS;
    return """
    storage:
      dbPath: /var/lib/mongodb%s
    %snet:
      port: %d
    %ssecurity:
      authorization: enabled
      keyFile: /etc/mongodb/key
    %s\
    """
        .formatted(
            config ? "-config" : "",
            config ? "  wiredTiger: {engineConfig: {cacheSizeGB: 0.25}}\n" : "",
            port,
            TLS,
            (config ? "replication: {replSetName: %s}\n".formatted(configName()) : "")
                + (role.isEmpty() ? "" : "sharding: {clusterRole: %s}\n".formatted(role)));
  }

  /**
   * Clients need a password, and no certificate. Servers that listen at all addresses would take a
   * member with a loopback address for themselves, as all members of a rehearsal are.
   */
  private static final String TLS =
      """
        bindIp: localhost,HOSTNAME
        tls:
          mode: requireTLS
          certificateKeyFile: /etc/mongodb/server.pem
          CAFile: /etc/mongodb/ca.crt
          allowConnectionsWithoutCertificates: true
      """;

  private String router() {
    return """
    net:
      port: %d
    %ssecurity:
      keyFile: /etc/mongodb/key
    sharding:
      configDB: %s/%s
    """
        .formatted(
            CLIENTS, TLS, configName(), Cluster.names(configServers(), "", ":" + CONFIG, ","));
  }

  private static String unit(String name, String program, String conditions, String options) {
    return """
    [Unit]
    Description=MongoDB (%s)
    Wants=network-online.target
    After=network-online.target
    %s
    [Service]
    User=mongodb
    EnvironmentFile=/etc/default/mongodb
    Environment=GLIBC_TUNABLES=glibc.pthread.rseq=0
    ExecStart=/usr/local/bin/%s --config /etc/mongodb/%s.conf%s
    Restart=always
    RestartSec=5
    LimitNOFILE=64000
    LimitNPROC=64000
    LimitMEMLOCK=infinity
    TasksMax=infinity

    [Install]
    WantedBy=multi-user.target
    """
        .formatted(name, conditions, program, name, options);
  }

  /** To which set a machine belongs. */
  private String sets() {
    StringBuilder lines = new StringBuilder();
    shards()
        .forEach((set, members) ->
            members.forEach(machine -> lines.append(machine.name() + " " + set + "\n")));
    return lines.toString();
  }

  private String initiate() {
    Map<String, String> sets = new LinkedHashMap<>();
    shards()
        .forEach((set, members) -> sets.put(set, members(members, isSharded() ? SHARDS : CLIENTS)));
    if (isSharded()) {
      sets.put(configName(), members(configServers(), CONFIG));
    }
    return """
    // Makes the replica set that SET names. Its first member leads while it can.
    const sets = {
    %s
    };
    rs.initiate({
      _id: process.env.SET,
      members: sets[process.env.SET].map((member, index) => ({_id: index, ...member}))
    });
    while (!db.hello().isWritablePrimary) sleep(200);
    db.getSiblingDB("admin").createUser({
      user: "admin", pwd: process.env.admin, roles: ["root"]
    });
    """
        .formatted(
            sets.entrySet().stream()
                .map(set ->
                    "  %s: [\n%s\n  ]".formatted(MongodbText.text(set.getKey()), set.getValue()))
                .collect(Collectors.joining(",\n")));
  }

  private static String members(List<Machine> machines, int port) {
    List<String> members = new ArrayList<>();
    for (Machine machine : machines) {
      String rank =
          members.isEmpty() ? ", priority: 2" : votes(machine) ? "" : ", priority: 0, votes: 0";
      members.add(
          "    {host: \"%s:%d\"%s, tags: {region: %s, zone: %s}}"
              .formatted(
                  machine.name(),
                  port,
                  rank,
                  MongodbText.text(machine.region()),
                  MongodbText.text(machine.zone())));
    }
    return String.join(",\n", members);
  }

  private static boolean votes(Machine machine) {
    return machine.role() == Role.PRIMARY || machine.role() == Role.VOTER;
  }
}
