package dev.synod.patterns.call;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.work.CallRecord;
import dev.synod.patterns.work.UnitOfWork;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous counterpart of {@link Calls}. Each call runs its attempts in a virtual thread,
 * which inherits only the caller's deadline, idempotency key and inheritable thread-local values.
 * The client's {@code CompletionStage} is canceled when the attempt times out, or when the caller
 * cancels or completes the returned future, for example with {@link CompletableFuture#orTimeout}.
 */
public final class AsyncCalls {

  private final Calls calls;
  private final Policy policy;

  AsyncCalls(Calls calls, Policy policy) {
    this.calls = calls;
    this.policy = policy;
  }

  /**
   * Makes an idempotent asynchronous call, with retries.
   *
   * @see Calls#idempotent(Attempt)
   */
  public <T extends @Nullable Object> CompletableFuture<T> idempotent(
      Supplier<? extends CompletionStage<T>> attempt) {
    return start(() -> calls.idempotent(() -> await(attempt.get())));
  }

  /**
   * Makes an asynchronous call with retries, sending the same idempotency key with every attempt.
   *
   * @see Calls#keyed
   */
  public <T extends @Nullable Object> CompletableFuture<T> keyed(
      IdempotencyKey key, Function<IdempotencyKey, ? extends CompletionStage<T>> attempt) {
    return start(() -> calls.keyed(key, same -> await(attempt.apply(same))));
  }

  /**
   * Makes an asynchronous call without retries.
   *
   * @see Calls#once
   */
  public <T extends @Nullable Object> CompletableFuture<T> once(
      Supplier<? extends CompletionStage<T>> attempt) {
    return start(() -> calls.once(() -> await(attempt.get())));
  }

  private <T extends @Nullable Object> CompletableFuture<T> start(Attempt<T, Exception> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    long now = deadlines().host().nanoTime();
    UnitOfWork unit = UnitOfWork.current();
    long left = unit.limitCall(deadlines().caller().due(now) - now);
    Scope pending = unit.calls().map(CallRecord::recordPending).orElse(Scope.NONE);
    Host.Task task =
        deadlines()
            .host()
            .start(
                "call",
                () -> {
                  try {
                    T answer;
                    Scope entered = unit.enter();
                    try (pending;
                        entered) {
                      answer = deadlines().within(now, left, call);
                    }
                    result.complete(answer);
                  } catch (Throwable failure) { // the future gets errors too
                    result.completeExceptionally(failure);
                  }
                });
    CompletionStage<T> outcome = result;
    outcome.whenComplete((answer, failure) -> {
      if (!deadlines().host().current().equals(task)) {
        task.interrupt(); // another thread cancelled or completed the future
      }
    });
    return result;
  }

  private <T extends @Nullable Object> T await(CompletionStage<T> stage) throws Exception {
    Host.Signal done = deadlines().host().signal();
    CompletableFuture<T> future = stage.toCompletableFuture();
    CompletionStage<T> same = future; // not the stage: it may complete before its future
    same.whenComplete((answer, failure) -> done.raise());
    try {
      while (!future.isDone()) {
        done.awaitUntil(deadlines().host().nanoTime() + Deadlines.FAR_NANOS);
      }
    } catch (InterruptedException nobodyWaits) {
      future.cancel(true);
      throw nobodyWaits;
    }
    try {
      return future.getNow(null);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof Exception cause ? cause : failed;
    }
  }

  private Deadlines deadlines() {
    return policy.ofProcess().deadlines();
  }
}
