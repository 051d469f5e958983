package dev.synod.stores.dynamodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.Stored;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;

class ServiceTimeTest {

  private static final Duration LEASE = Duration.ofSeconds(10);

  private static ServiceTime at(int second, int tookSeconds) {
    String date = "Tue, 01 Jan 2030 00:00:%02d GMT".formatted(second);
    SdkHttpResponse answer = SdkHttpResponse.builder().putHeader("Date", date).build();
    return ServiceTime.of(
        GetItemResponse.builder().sdkHttpResponse(answer).build(), Duration.ofSeconds(tookSeconds));
  }

  private static Stored claimed(ServiceTime time) {
    return ((Stored.Decision.Write) time.decide(null, claim("key", 1, LEASE), 0)).next();
  }

  @Test
  void aLeaseIsHeldTwoSecondsLongerThanItsHolderIsTold() {
    Stored stored = claimed(at(10, 0));

    assertThat(at(10, 0).entry(stored).leaseLeft()).isEqualTo(LEASE);
    assertThat(at(19, 0).entry(stored).leaseLeft()).isEqualTo(Duration.ofSeconds(1));
    assertThat(at(21, 0).entry(stored).leaseLeft()).isEqualTo(Duration.ofNanos(1_000));
    assertThat(at(22, 0).entry(stored).held()).isFalse();
  }

  @Test
  void aSlowAnswerNeitherShortensALeaseNorShowsItEnded() {
    Stored stored = claimed(at(10, 4));
    Entry late = at(24, 4).entry(stored);

    assertThat(stored.leaseEndMicros()).isEqualTo(claimed(at(10, 0)).leaseEndMicros());
    assertThat(late.leaseLeft()).isEqualTo(Duration.ofNanos(1_000));
  }

  @Test
  void aSlowAnswerDoesNotRenewALeaseThatOthersSawEnded() {
    Stored stored = claimed(at(10, 0));
    Operation renewal = Operation.renew(at(10, 0).entry(stored), nonce(2), LEASE);

    assertThat(at(21, 4).decide(stored, renewal, 0)).isInstanceOf(Stored.Decision.Write.class);
    assertThat(at(24, 4).decide(stored, renewal, 0))
        .isEqualTo(
            new Stored.Decision.Answer(new Result.Refused(Optional.of(at(24, 0).entry(stored)))));
  }

  @Test
  void aTombstoneIsKeptFromTheLatestTimeOfItsRelease() {
    Stored stored = claimed(at(10, 0));
    Operation release = Operation.release(at(10, 0).entry(stored), nonce(2));

    Stored tombstone = ((Stored.Decision.Write) at(15, 4).decide(stored, release, 0)).next();

    assertThat(tombstone.forgettableAtMicros())
        .isEqualTo(at(17, 0).micros() + stored.retentionMicros());
  }
}
