package dev.synod.stores.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.EtcdCluster;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.testing.RequiresTool;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that were given up, and arrive nevertheless, or do not. */
@RequiresTool("etcd")
class EtcdLateTest {

  private static final Duration LONG = StoreUnderTest.LONG;
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final int CLAIMS = 20;

  private static ClientBuilder builder(EtcdCluster server) {
    return Client.builder().endpoints("http://127.0.0.1:" + server.port(0));
  }

  private static Entry applied(Result result) {
    assertThat(result).isInstanceOf(Result.Applied.class);
    return ((Result.Applied) result).entry();
  }

  private static Result untilKnown(EtcdStore store, Operation operation) {
    Result result = store.apply(operation);
    return result instanceof Result.Unknown ? untilKnown(store, operation) : result;
  }

  @Test
  void aRenewalThatArrivesLateDoesNotReplaceTheLeaseOfALaterOne() {
    DelayedTransaction heldBack = new DelayedTransaction();
    try (EtcdSession session = EtcdSession.onSharedServer();
        Client slow = builder(EtcdCluster.shared()).interceptor(heldBack).build();
        EtcdStore store = EtcdStore.over(slow, "synod/", SHORT)) {
      Entry held = applied(untilKnown(store, StoreUnderTest.claim("key", 1)));
      Operation renewal = Operation.renew(held, StoreUnderTest.nonce(2), LONG);
      heldBack.holdNext();
      assertThat(store.apply(renewal)).isInstanceOf(Result.Unknown.class);

      applied(untilKnown(store, renewal));
      long lease = session.leaseOf("key");
      assertThat(heldBack.letGo().isOk()).isTrue();

      assertThat(session.leaseOf("key")).isEqualTo(lease);
      applied(untilKnown(store, renewal));
    }
  }

  @Test
  void aRenewalAfterThatOfAnotherStoreIsApplied() {
    try (EtcdSession session = EtcdSession.onSharedServer();
        EtcdStore other = EtcdStore.open(builder(EtcdCluster.shared()), "synod/", LONG)) {
      Entry held = applied(session.store().apply(StoreUnderTest.claim("key", 1)));
      applied(other.apply(Operation.renew(held, StoreUnderTest.nonce(2), LONG)));
      long lease = session.leaseOf("key");

      applied(session.store().apply(Operation.renew(held, StoreUnderTest.nonce(3), LONG)));

      assertThat(session.leaseOf("key")).isNotEqualTo(lease);
    }
  }

  /** The store with a client of its own ends transactions too; see the other one's manual. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatWasGivenUpDuringAnOutageIsNotDoneAfterIt(boolean ownClient) {
    try (EtcdCluster server = EtcdCluster.start(1);
        Client client = builder(server).build();
        EtcdStore store =
            ownClient
                ? EtcdStore.open(builder(server), "synod/", SHORT)
                : EtcdStore.over(client, "synod/", SHORT)) {
      applied(untilKnown(store, StoreUnderTest.claim("before", 1)));
      server.kill(0);
      for (int number = 0; number < CLAIMS; number++) {
        assertThat(store.apply(StoreUnderTest.claim("key" + number, number)))
            .isInstanceOf(Result.Unknown.class);
      }
      server.restart(0);

      applied(untilKnown(store, StoreUnderTest.claim("after", 2)));

      assertThat(server.started(0, "LeaseGrant")).isLessThan(CLAIMS / 2);
      assertThat(server.started(0, "Txn")).isLessThan(CLAIMS / 2);
    }
  }
}
