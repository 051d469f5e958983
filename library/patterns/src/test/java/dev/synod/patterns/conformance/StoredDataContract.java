package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.patterns.election.Leader;
import dev.synod.patterns.guard.StaleTokenException;
import dev.synod.patterns.guard.StoreFence;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.Reconciliation;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.LockHandle;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Data that a released version wrote, see {@link StoredData}, are all there, and in force. */
public interface StoredDataContract extends StoreUnderTest {

  /** Whether the release stored a description with each request. */
  default boolean describesRequests() {
    return false;
  }

  private Leases leases() {
    return Leases.over(store(), new JvmHost());
  }

  @Test
  default void everyEntryIsAsItWasWritten() {
    String contents = StoredData.contents(store());
    assertThat(contents).isEqualTo(entry(StoredData.CONTENTS).value().toUtf8());
    assertThat(contents.lines()).hasSizeGreaterThanOrEqualTo(9);
    assertThat(entry("long").value()).isEqualTo(StoredData.longAndBinary());
    assertThat(entry(StoredData.UNUSUAL).heldBy(nonce(6))).isTrue();
  }

  @Test
  default void aLockIsStillItsHoldersWhoCanRepeatRenewAndReleaseIt() throws Exception {
    Entry held = entry("lock/held");
    DistributedLock lock = new DistributedLock(leases(), Purpose.EFFICIENCY);
    assertThat(lock.tryAcquire("held", LONG)).isEmpty();

    Entry repeated = applied(claim("lock/held", 2));
    assertThat(repeated.revision()).isEqualTo(held.revision());
    assertThat(applied(Operation.renew(held, nonce(20), LONG)).leaseLeft()).isGreaterThan(LONG);
    assertThat(applied(Operation.release(held, nonce(21))).revision())
        .isGreaterThan(held.revision());
  }

  @Test
  default void whatWasReleasedExpiredOrForgottenIsFreeAndTokensGoOnRising() throws Exception {
    applied(
        new Operation(
            "lock/released", nonce(4), new Guard.Revision(1), new Mutation.Release())); // repeated
    DistributedLock lock = new DistributedLock(leases(), Purpose.EFFICIENCY);
    for (String name : new String[] {"released", "expired"}) {
      long before = entry("lock/" + name).revision();
      try (LockHandle handle = lock.tryAcquire(name, LONG).orElseThrow()) {
        assertThat(handle.token()).isGreaterThan(before);
      }
    }
    assertThat(applied(claim("lock/new", 20)).revision()).isGreaterThan(StoredData.FAR);
  }

  @Test
  default void requestsKeepTheirOutcomes() throws Exception {
    assertThat(repeated("completed")).isEqualTo(new Outcome.Completed<>("paid", true));
    assertThat(repeated("unresolved")).isInstanceOf(Outcome.Unresolved.class);

    Reconciliation reconciliation = StoredData.idempotency(leases()).reconciliation();
    Reconciliation.Case open = reconciliation.list("", 100).cases().getFirst();
    assertThat(open.reason()).isEqualTo("no answer");
    assertThat(reconciliation.completed(open, "paid too", ResultCodec.text())).isTrue();
    assertThat(repeated("unresolved")).isEqualTo(new Outcome.Completed<>("paid too", true));
  }

  @Test
  default void anUnresolvedRequestKeepsItsDescriptionAndCanBeMarkedAsDone() throws Exception {
    Reconciliation reconciliation = StoredData.idempotency(leases()).reconciliation();
    Reconciliation.Summary unresolved = reconciliation.summarize("", 100);
    assertThat(unresolved.descriptions().values())
        .extracting(description -> description.key().value())
        .isEqualTo(describesRequests() ? List.of("unresolved") : List.of());
    assertThat(reconciliation.markDone(unresolved.page().cases().getFirst())).isTrue();
    assertThat(repeated("unresolved")).isEqualTo(new Outcome.ResultNotKept<>(0));
  }

  private Outcome<String> repeated(String key) throws InterruptedException {
    return StoredData.request(leases(), key, context -> new ActionResult.Definite<>("again"));
  }

  @Test
  default void theLeaderLeadsAndTheFenceStands() throws Exception {
    assertThat(StoredData.election(leases(), "second").leader().map(Leader::candidate))
        .contains("first");
    StoreFence fence = new StoreFence(leases(), LONG);
    assertThatExceptionOfType(StaleTokenException.class)
        .isThrownBy(() -> fence.admit("account", 6));
    fence.admit("account", 8);
  }
}
