package dev.synod.spring.request;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.UnitOfWork;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;

/**
 * Applies the deadline of a request in the thread that runs its {@code Callable} or {@code
 * WebAsyncTask}. Spring calls both methods in that thread.
 */
final class CallableDeadline implements CallableProcessingInterceptor {

  private final UnitOfWork unit;
  private Scope entered = Scope.NONE;

  CallableDeadline(UnitOfWork unit) {
    this.unit = unit;
  }

  @Override
  public <T> void preProcess(NativeWebRequest request, Callable<T> task) {
    // Spring runs a streamed body in a task of its own. Its client has the response, and no longer
    // waits for one, so a long download must still be able to make calls.
    boolean isStream = task.getClass().getName().startsWith("org.springframework.web.");
    entered = isStream ? Scope.NONE : unit.enter();
  }

  @Override
  public <T> void postProcess(NativeWebRequest request, Callable<T> task, @Nullable Object result) {
    entered.close();
  }
}
