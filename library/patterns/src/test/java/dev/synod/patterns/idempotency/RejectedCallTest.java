package dev.synod.patterns.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.idempotency.FailureClassifier.Meaning;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.MemoryStore;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key of an action whose call is rejected is released only if nothing can have happened. */
class RejectedCallTest {

  private static final IdempotencyScope SCOPE = new IdempotencyScope("acme", "pay");

  private final Leases leases = Leases.over(new MemoryStore(InstantSource.system()));
  private final Calls open = Calls.to("open").clientRetriesDisabled().build();
  private final Calls full = Calls.to("full").admission(new FullBulkhead()).build();

  private static final class FullBulkhead implements Admission {
    @Override
    public long enter(long deadline) {
      throw new CallRefusedException("full");
    }

    @Override
    public void leave(long ticket, Ending ending) {}
  }

  private Outcome<String> execute(Meaning classified, IdempotentAction<String> action)
      throws InterruptedException {
    return new Idempotency(leases, IdempotencyOptions.DEFAULT, failure -> classified)
        .execute(
            SCOPE,
            new IdempotencyKey("1"),
            Fingerprint.of(Bytes.EMPTY),
            ResultCodec.text(),
            action);
  }

  @ParameterizedTest(name = "after {0}, declared: {1}, classified {2}: released: {3}")
  @CsvSource({
    "nothing,                true,  UNKNOWN,   true",
    "nothing,                false, UNKNOWN,   false",
    "nothing,                false, RETRYABLE, true",
    "an idempotent call,     true,  UNKNOWN,   false",
    "an idempotent call,     false, RETRYABLE, true",
    "a single call,          true,  UNKNOWN,   false",
    "a single call,          false, RETRYABLE, false",
    "an asynchronous call,   true,  UNKNOWN,   false",
    "a rejected future,      true,  UNKNOWN,   true",
    "a nested action,        true,  UNKNOWN,   false"
  })
  void aRejectedCall(String before, boolean declared, Meaning classified, boolean released)
      throws InterruptedException {
    CompletableFuture<String> response = new CompletableFuture<>();
    execute(
        classified,
        context -> {
          if (declared) {
            context.declareStartsWithCall();
          }
          Object unused =
              switch (before) {
                case "an idempotent call" -> open.idempotent(() -> "sent");
                case "a single call" -> open.once(() -> "sent");
                case "an asynchronous call" -> open.async().once(() -> response);
                case "a rejected future" ->
                    full.async().idempotent(() -> response).exceptionally(failure -> "").join();
                case "a nested action" ->
                    new Idempotency(
                            leases, IdempotencyOptions.DEFAULT, FailureClassifier.cautious())
                        .run(SCOPE, new IdempotencyKey("2"), "", () -> "done");
                default -> "nothing";
              };
          return new ActionResult.Definite<>(full.idempotent(() -> "never"));
        });
    response.complete("late");

    assertThat(execute(classified, context -> new ActionResult.Definite<>("paid")))
        .isInstanceOf(released ? Outcome.Completed.class : Outcome.Unresolved.class);
  }

  @Test
  void theDeclarationDoesNotCoverAFailureWithoutARejection() throws InterruptedException {
    Outcome<String> outcome =
        execute(
            Meaning.UNKNOWN,
            context -> {
              context.declareStartsWithCall();
              throw new IllegalStateException("a client without Calls has failed");
            });
    assertThat(outcome).isInstanceOf(Outcome.Unresolved.class);
  }

  @Test
  void theOperatorLearnsThatNoCallWasSentAndWhatToDeclare() throws InterruptedException {
    assertThat(execute(Meaning.UNKNOWN, context -> full.idempotent(() -> null)))
        .isInstanceOfSatisfying(
            Outcome.Unresolved.class,
            open -> assertThat(open.reason()).contains("no call was sent", "startsWithCall"));
  }
}
