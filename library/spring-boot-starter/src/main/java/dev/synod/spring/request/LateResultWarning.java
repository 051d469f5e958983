package dev.synod.spring.request;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.DeferredResultProcessingInterceptor;

/**
 * Warns of a future or a {@code DeferredResult} that completes after its request's deadline. The
 * application starts the threads of such a result, so the deadline cannot follow them.
 *
 * @param due the deadline, on the clock of {@link System#nanoTime}
 * @param warned shared by all requests
 */
record LateResultWarning(long due, AtomicBoolean warned)
    implements DeferredResultProcessingInterceptor {

  @Override
  public <T> void postProcess(
      NativeWebRequest request, DeferredResult<T> deferred, @Nullable Object result) {
    if (System.nanoTime() - due > 0 && warned.compareAndSet(false, true)) {
      LoggerFactory.getLogger(LateResultWarning.class)
          .warn(
              "A request has completed after its deadline, because the deadline does not reach the"
                  + " threads of a future or a DeferredResult. Return a Callable, or pass"
                  + " Deadlines.ofJvm().remaining() to limitCalls in those threads. For a stream,"
                  + " use synod.requests.excluded-paths. This is logged once.");
    }
  }
}
