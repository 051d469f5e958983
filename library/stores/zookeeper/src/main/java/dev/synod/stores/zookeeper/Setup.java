package dev.synod.stores.zookeeper;

import dev.synod.patterns.store.Capabilities.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;

/** The setup of a store, before its first operation. */
final class Setup {

  /** Matches the line of a voting server in the ensemble's configuration. */
  private static final Pattern VOTER =
      Pattern.compile("^server\\.\\d+=(?!.*:observer).*$", Pattern.MULTILINE);

  private Setup() {}

  /** Creates the znodes of the store, unless the last of them exists. */
  static void create(Ensemble ensemble, ZnodePaths znodes, List<ACL> acl, Deadline deadline)
      throws KeeperException {
    Requests requests = ensemble.requests();
    List<String> paths = znodes.skeleton();
    if (deadline.await(requests.data(paths.get(paths.size() - 1))).isPresent()) {
      return;
    }
    List<CompletableFuture<Boolean>> answers = new ArrayList<>();
    for (String path : paths) {
      answers.add(requests.create(path, acl));
    }
    for (CompletableFuture<Boolean> answer : answers) {
      deadline.await(answer);
    }
  }

  /** With one or an unknown number of voters, the ensemble counts as a single node. */
  static Replication replication(Ensemble ensemble, Deadline deadline) throws KeeperException {
    String configuration = deadline.await(ensemble.requests().configuration()).toUtf8();
    long voters = VOTER.matcher(configuration).results().count();
    return voters > 1 ? Replication.LINEARIZABLE : Replication.SINGLE_NODE;
  }
}
