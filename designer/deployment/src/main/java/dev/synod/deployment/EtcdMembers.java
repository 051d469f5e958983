package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings and steps of an etcd cluster, for all machines of a design's cluster or for some.
 * Its members run as Debian's service {@code etcd}.
 *
 * <p>Clients connect to port 2379 of any member by TLS, with a certificate of the design's own
 * authority: {@code ca.crt}, {@code server.crt} and {@code server.key} on the machines, those of
 * {@code service} elsewhere. A client with a certificate has all rights: etcd's own users would
 * shut out clients that speak HTTP and have a certificate, such as Patroni, which takes the members
 * from {@link #hosts}. On each machine that has the cluster's files, {@code . ./etcdctl.sh} tells
 * etcdctl all that.
 *
 * @param name of the etcd cluster, which tells it from others
 * @param members at least three of the cluster's machines, or one
 * @param heartbeatMillis how often the leader reports, at least the longest round trip
 * @param electionMillis how long members wait for that, ten times as long or more
 */
record EtcdMembers(
    Cluster cluster,
    String name,
    List<Machine> members,
    double heartbeatMillis,
    double electionMillis) {

  /** The default of etcd. */
  private static final double HEARTBEAT_MILLIS = 100;

  private static final String WAIT = "wait until it is a member:";

  EtcdMembers {
    members = List.copyOf(members);
  }

  /** With etcd's own times, or longer ones where its leader's reports take longer. */
  EtcdMembers(Cluster cluster, String name, List<Machine> members) {
    this(cluster, name, members, heartbeatMillis(cluster), 10 * heartbeatMillis(cluster));
  }

  private static double heartbeatMillis(Cluster cluster) {
    return Math.max(HEARTBEAT_MILLIS, Math.ceil(cluster.roundTripMs()));
  }

  /** The members with their port, separated by commas. */
  String hosts() {
    return Cluster.names(members, "", ":2379", ",");
  }

  List<BuildFile> files() {
    return List.of(cluster.file("etcd.conf", settings()), cluster.file("etcdctl.sh", client()));
  }

  private String settings() {
    return """
    # Settings of each member, in /etc/systemd/system/etcd.service.d. %%H is the host name.
    [Service]
    Restart=always
    RestartSec=1
    Environment=ETCD_DATA_DIR=/var/lib/etcd/%1$s
    Environment=ETCD_INITIAL_CLUSTER_TOKEN=%1$s
    Environment=ETCD_INITIAL_CLUSTER_STATE=new
    Environment=ETCD_INITIAL_CLUSTER=%2$s

    Environment=ETCD_LISTEN_PEER_URLS=https://0.0.0.0:2380
    Environment=ETCD_INITIAL_ADVERTISE_PEER_URLS=https://%%H:2380
    Environment=ETCD_PEER_CLIENT_CERT_AUTH=true
    Environment=ETCD_PEER_TRUSTED_CA_FILE=/etc/etcd/ca.crt
    Environment=ETCD_PEER_CERT_FILE=/etc/etcd/server.crt
    Environment=ETCD_PEER_KEY_FILE=/etc/etcd/server.key

    Environment=ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:2379
    Environment=ETCD_ADVERTISE_CLIENT_URLS=https://%%H:2379
    Environment=ETCD_CLIENT_CERT_AUTH=true
    Environment=ETCD_TRUSTED_CA_FILE=/etc/etcd/ca.crt
    Environment=ETCD_CERT_FILE=/etc/etcd/server.crt
    Environment=ETCD_KEY_FILE=/etc/etcd/server.key

    # In milliseconds. Another member leads when the leader has been silent for the second one.
    Environment=ETCD_HEARTBEAT_INTERVAL=%3$s
    Environment=ETCD_ELECTION_TIMEOUT=%4$s

    # Forgets old revisions after an hour, and refuses writes when the data have 8 GB.
    Environment=ETCD_AUTO_COMPACTION_RETENTION=1h
    Environment=ETCD_QUOTA_BACKEND_BYTES=8589934592

    # Compares the members' data, at the start and each minute.
    Environment=ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true
    Environment=ETCD_EXPERIMENTAL_COMPACT_HASH_CHECK_ENABLED=true
    """
        .formatted(
            name,
            peers(),
            OperationsPage.number(heartbeatMillis),
            OperationsPage.number(electionMillis));
  }

  private String peers() {
    return members.stream()
        .map(member -> "%s=https://%<s:2380".formatted(member.name()))
        .collect(Collectors.joining(","));
  }

  private String client() {
    return """
    # Lets etcdctl reach the members from this machine: . ./etcdctl.sh
    export ETCDCTL_ENDPOINTS=%s
    export ETCDCTL_CACERT=/srv/%2$s/ca.crt
    export ETCDCTL_CERT=/srv/%2$s/server.crt
    export ETCDCTL_KEY=/srv/%2$s/server.key
    """
        .formatted(Cluster.names(members, "https://", ":2379", ","), cluster.name());
  }

  /** Starts the members. At the end they answer. */
  List<Step> setUp() {
    return List.of(
        Step.on(
            cluster,
            members,
            "install etcd, and start it without waiting for the others:",
            start("cp etcd.conf /etc/systemd/system/etcd.service.d/")),
        Step.on(cluster, members, WAIT, "systemctl start etcd"));
  }

  /** Commands that begin a cluster of this machine alone, in the place of what it had. */
  String startAlone() {
    String here = "$(hostname)=https://$(hostname):2380";
    return """
    systemctl stop etcd || true
    rm -rf /var/lib/etcd/%s
    %s
    systemctl start etcd\
    """
        .formatted(
            name,
            start(
                "sed \"s|INITIAL_CLUSTER=.*|INITIAL_CLUSTER=%s|\" etcd.conf \\\n  > %s"
                    .formatted(here, "/etc/systemd/system/etcd.service.d/etcd.conf")));
  }

  /** Commands that end the member of this machine, with its data. */
  String remove() {
    return "systemctl disable --now etcd\nrm -rf /var/lib/etcd/" + name;
  }

  private static String start(String settings) {
    return """
    apt-get install -y etcd-server etcd-client
    install -D -o etcd -m 400 -t /etc/etcd ca.crt server.crt server.key
    mkdir -p /etc/systemd/system/etcd.service.d
    %s
    systemctl daemon-reload
    systemctl enable etcd
    systemctl restart --no-block etcd\
    """
        .formatted(settings);
  }

  /**
   * Puts a new member in the place of one that was lost with its disk. Its machine has the
   * cluster's files. Does nothing if {@code $lost} was no member.
   */
  List<Step> replace() {
    String start =
        start(
            "sed s/STATE=new/STATE=existing/ etcd.conf >"
                + " /etc/systemd/system/etcd.service.d/etcd.conf");
    return List.of(
        Step.at(
            Step.LEFT,
            "On one of the members that are left, put a new one in the place of the lost one:",
            """
            . ./etcdctl.sh
            for member in $(etcdctl member list | grep "//$lost:2380" | cut -d, -f1); do
              etcdctl member remove $member
              etcdctl member add $lost --peer-urls=https://$lost:2380
            done\
            """),
        Step.at(
            Step.LOST,
            "On the new machine, start it. It copies the data from the others:",
            members.equals(cluster.machines())
                ? start + "\nsystemctl start etcd"
                : "if grep -q \"//$lost:2380\" etcd.conf; then\n%s\nfi"
                    .formatted((start + "\nsystemctl start etcd").indent(2).stripTrailing())));
  }

  /**
   * Makes a new cluster of the data in {@code backup.db}, a snapshot in the folder of each machine.
   * Revisions go on far above those that clients may remember.
   */
  List<Step> restore() {
    return List.of(
        Step.on(
            cluster,
            members,
            "put the data of the backup in the place of the new ones:",
            """
            systemctl stop etcd
            rm -rf /var/lib/etcd/%1$s
            etcdutl snapshot restore backup.db --data-dir=/var/lib/etcd/%1$s \\
              --bump-revision=1000000000 --mark-compacted --initial-cluster-token=%1$s \\
              --name=$(hostname) --initial-advertise-peer-urls=https://$(hostname):2380 \\
              --initial-cluster=%2$s
            chown -R etcd: /var/lib/etcd/%1$s\
            """
                .formatted(name, peers())),
        Step.on(
            cluster,
            members,
            "start etcd without waiting for the others:",
            "systemctl start --no-block etcd"),
        Step.on(cluster, members, WAIT, "systemctl start etcd"));
  }
}
