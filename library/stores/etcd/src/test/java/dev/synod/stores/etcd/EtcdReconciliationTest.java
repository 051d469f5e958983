package dev.synod.stores.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.Reconciliation;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.Test;

/** Requests of unknown outcome are listed by a scan by key, which is all that etcd has. */
@RequiresTool("etcd")
class EtcdReconciliationTest {

  private static final IdempotencyScope SCOPE = new IdempotencyScope("acme", "pay");
  private static final IdempotencyKey KEY = new IdempotencyKey("4711");

  @Test
  void whatIsUnresolvedIsListedAndClosed() throws InterruptedException {
    try (EtcdSession session = EtcdSession.onSharedServer()) {
      Idempotency idempotency = Idempotency.over(session.store());
      idempotency.execute(
          SCOPE,
          KEY,
          Fingerprint.of(Bytes.utf8("12 EUR")),
          ResultCodec.text(),
          context -> new ActionResult.Unknown<>("the bank did not answer"));

      Reconciliation reconciliation = idempotency.reconciliation();
      Reconciliation.Case open = reconciliation.list("", 10).cases().getFirst();
      assertThat(open.reason()).isEqualTo("the bank did not answer");
      assertThat(reconciliation.completed(open, "paid", ResultCodec.text())).isTrue();

      assertThat(idempotency.run(SCOPE, KEY, "12 EUR", () -> "never"))
          .isEqualTo(new Outcome.Completed<>("paid", true));
    }
  }
}
