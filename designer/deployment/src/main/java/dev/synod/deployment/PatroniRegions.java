package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import dev.synod.deployment.Runbook.RegionLoss;
import java.util.ArrayList;
import java.util.List;

/** What people do when a region is lost, and when it is back, because Patroni cannot. */
record PatroniRegions(Patroni patroni) {

  private Cluster cluster() {
    return patroni.cluster();
  }

  List<RegionLoss> losses() {
    List<RegionLoss> losses = new ArrayList<>();
    for (String region : cluster().regions()) {
      List<Machine> left =
          cluster().copies().stream().filter(copy -> !copy.region().equals(region)).toList();
      if (!left.isEmpty()) {
        List<Step> takeOver = new ArrayList<>();
        List<Step> giveBack = new ArrayList<>();
        if (hasMostOfEtcd(region)) {
          takeOver.addAll(leaveEtcd(region, left));
          giveBack.addAll(returnToEtcd(region, left));
        }
        long standbys = left.stream().filter(patroni.server().voters()::contains).count() - 1;
        if (standbys < patroni.server().synchronousCopies()) {
          takeOver.add(waitForFewer(left, standbys));
          giveBack.add(waitForAll(left));
        }
        if (!takeOver.isEmpty()) {
          losses.add(new RegionLoss(region, takeOver, giveBack));
        }
      }
    }
    return losses;
  }

  private boolean hasMostOfEtcd(String region) {
    List<Machine> members = patroni.etcd().members();
    return 2 * members.stream().filter(member -> member.region().equals(region)).count()
        > members.size();
  }

  /** Only an operator can tell the loss of most etcd members from a partition. */
  private List<Step> leaveEtcd(String region, List<Machine> left) {
    List<Step> steps = new ArrayList<>();
    steps.add(
        Step.note(
            """
            Most of etcd is lost with it, so Patroni promotes nobody. First switch all machines in \
            %s off, by their provider if you do not reach them, and never on again: with their old \
            data, they would take writes too.\
            """
                .formatted(Escape.markdown(region))));
    steps.add(
        Step.on(
            cluster(),
            left.subList(0, 1),
            "start another etcd, of one member:",
            patroni.etcd().startAlone()));
    steps.add(
        Step.on(
            cluster(),
            left,
            "write its address into the settings:",
            """
            sed -i 's/^  hosts: .*/  hosts: %1$s:2379/; s/FOLLOWER/false/' patroni.yml
            sed -i 's|_ENDPOINTS=.*|_ENDPOINTS=https://%1$s:2379|' etcdctl.sh\
            """
                .formatted(left.getFirst().name())));
    steps.addAll(elect(left));
    return steps;
  }

  private List<Step> returnToEtcd(String region, List<Machine> left) {
    List<Machine> lost = new ArrayList<>(cluster().copies());
    lost.removeAll(left);
    List<Step> steps = new ArrayList<>();
    steps.add(
        Step.here(
            """
            Put new machines in the place of those in %s, and copy the files to all. From the next \
            step on, nobody can write for some minutes:\
            """
                .formatted(Escape.markdown(region)),
            "sh copy.sh " + Cluster.words(cluster().machines())));
    List<Machine> members = new ArrayList<>(patroni.etcd().members());
    members.removeIf(member -> member.region().equals(region));
    if (!members.contains(left.getFirst())) {
      members.addFirst(left.getFirst());
    }
    steps.add(
        Step.on(
            cluster(),
            members,
            "end the etcd of one member, and remove what is left of the one before:",
            patroni.etcd().remove()));
    steps.addAll(patroni.etcd().setUp());
    steps.addAll(elect(left));
    steps.add(Step.on(cluster(), lost, "install Patroni, which copies the data:", Patroni.INSTALL));
    if (lost.contains(cluster().first())) {
      steps.addAll(patroni.leadAgain());
    }
    steps.add(patroni.server().sql().backUpAgain());
    return steps;
  }

  /**
   * Promotes a server that follows no primary, with an empty etcd. Until all servers have
   * restarted, the leader key holds a name that no server has.
   */
  private List<Step> elect(List<Machine> servers) {
    String leader = "/service/%s/leader".formatted(cluster().name());
    List<Machine> first = servers.subList(0, 1);
    return List.of(
        Step.on(
            cluster(),
            first,
            """
            let nobody lead for now. Otherwise the first server that is restarted leads, though \
            another may have more data:\
            """,
            ". ./etcdctl.sh\netcdctl put %s nobody".formatted(leader)),
        Step.on(cluster(), servers, "restart Patroni:", "sh install.sh\nsystemctl restart patroni"),
        Step.on(
            cluster(),
            first,
            """
            let them elect a leader, and wait until there is one. Before that, a new server would \
            begin with an empty database:\
            """,
            """
            . ./etcdctl.sh
            etcdctl del %s
            until psql service=primary -c 'SELECT 1'; do sleep 1; done\
            """
                .formatted(leader)));
  }

  private Step waitForFewer(List<Machine> left, long standbys) {
    return Step.on(
        cluster(),
        left.subList(0, 1),
        "let commits wait for the standbys that are left, if any:",
        configure(standbys > 0 ? "synchronous_node_count=" + standbys : "synchronous_mode=off"));
  }

  private Step waitForAll(List<Machine> left) {
    return Step.on(
        cluster(),
        left.subList(0, 1),
        "let commits wait for as many standbys as before:",
        configure(
                "synchronous_mode=quorum -s synchronous_node_count="
                    + patroni.server().synchronousCopies())
            + "\nuntil %s; do sleep 1; done".formatted(patroni.quorum()));
  }

  /** Changes what etcd has about Patroni, which is there once a server leads. */
  private static String configure(String setting) {
    return """
    until patronictl -c /etc/patroni/config.yml edit-config --force \\
      -s %s; do sleep 1; done\
    """
        .formatted(setting);
  }
}
