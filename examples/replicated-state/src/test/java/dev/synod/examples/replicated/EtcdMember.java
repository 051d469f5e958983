package dev.synod.examples.replicated;

import dev.synod.fixtures.EtcdCluster;
import dev.synod.stores.etcd.EtcdStore;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The example's member, on etcd in place of H2. */
final class EtcdMember {

  /** Shorter than the timeout of a command, so that a member repeats a write that got no reply. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private EtcdMember() {}

  /** Runs a member on the servers whose ports are in the environment variable {@code STORE}. */
  public static void main(String[] arguments) throws InterruptedException {
    List<Integer> ports =
        Stream.of(System.getenv("STORE").split(",", -1)).map(Integer::valueOf).toList();
    try (var client = EtcdCluster.client(ports);
        EtcdStore store = EtcdStore.over(client, "synod/", TIMEOUT)) {
      Member.serve(store, Member.readRequests());
    }
  }
}
