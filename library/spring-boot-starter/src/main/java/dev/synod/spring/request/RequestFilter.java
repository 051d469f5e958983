package dev.synod.spring.request;

import dev.synod.patterns.call.Admission.Ending;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.Criticality;
import dev.synod.patterns.work.UnitOfWork;
import dev.synod.spring.call.CallFailedException.Reason;
import dev.synod.spring.call.PassedOnFailure;
import dev.synod.spring.call.Route;
import dev.synod.spring.request.RequestRoutes.Settings;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.web.context.request.async.WebAsyncManager;
import org.springframework.web.context.request.async.WebAsyncUtils;

/**
 * Admits a request, and gives its calls a deadline. The request thread is not interrupted at the
 * deadline, since an interrupt closes any channel that the application happens to be using.
 *
 * @param retryAfter for callers that may have no retry budget
 */
record RequestFilter(
    AdaptiveLimit limit,
    RequestRoutes routes,
    List<Route> excluded,
    Duration retryAfter,
    Failures failures,
    AtomicBoolean warnedOfLateResult)
    implements Filter {

  @Override
  public void doFilter(ServletRequest in, ServletResponse out, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest request = (HttpServletRequest) in;
    HttpServletResponse response = (HttpServletResponse) out;
    // The container has decoded and normalized these, and request mappings are relative to them.
    String path = Objects.requireNonNullElse(request.getPathInfo(), request.getServletPath());
    if (excluded.stream().anyMatch(route -> route.matches(request.getMethod(), path))) {
      chain.doFilter(request, response);
    } else if (request.getDispatcherType() == DispatcherType.ASYNC) {
      Duration configured = routes.of(request.getMethod(), path).deadline();
      handle(request, response, chain, System.nanoTime() + configured.toNanos());
    } else {
      admit(request, response, chain, routes.of(request.getMethod(), path));
    }
  }

  /** The limit of the route comes first, so that its excess takes no place in the shared queue. */
  private void admit(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain, Settings route)
      throws IOException, ServletException {
    Semaphore places = route.places();
    if (places == null) {
      enqueue(request, response, chain, route.deadline());
    } else if (places.tryAcquire()) {
      try {
        enqueue(request, response, chain, route.deadline());
      } finally {
        atEnd(request, places::release);
      }
    } else {
      reject(request, response);
    }
  }

  /**
   * A service has a retry budget, and would hold a thread while it waits. Its retry probably
   * reaches another instance.
   */
  private void reject(HttpServletRequest request, HttpServletResponse response) throws IOException {
    Duration ofCaller = routes.ofCaller(request.getHeader(HttpCalls.TIMEOUT_HEADER));
    failures.reject(response, ofCaller == null ? retryAfter : Duration.ZERO);
  }

  private void enqueue(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain, Duration most)
      throws IOException, ServletException {
    Duration ofCaller = routes.ofCaller(request.getHeader(HttpCalls.TIMEOUT_HEADER));
    Duration time = ofCaller == null || ofCaller.compareTo(most) > 0 ? most : ofCaller;
    long due = System.nanoTime() + time.toNanos();
    long permit = acquire(due);
    try {
      if (due - System.nanoTime() <= 0) {
        failures.expire(response);
      } else if (permit == 0) {
        reject(request, response);
      } else {
        handle(request, response, chain, due);
      }
    } finally {
      if (permit != 0) {
        atEnd(request, () -> limit.release(permit, Ending.ANSWERED));
      }
    }
  }

  private long acquire(long due) {
    try {
      return limit.acquireUntil(Criticality.CRITICAL, due);
    } catch (InterruptedException shutdown) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private void handle(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain, long due)
      throws IOException, ServletException {
    try {
      Deadlines.ofJvm()
          .limitCalls(
              Duration.ofNanos(Math.max(0, due - System.nanoTime())),
              () -> {
                WebAsyncManager async = WebAsyncUtils.getAsyncManager(request);
                async.registerCallableInterceptor(
                    CallableDeadline.class, new CallableDeadline(UnitOfWork.current()));
                async.registerDeferredResultInterceptor(
                    LateResultWarning.class, new LateResultWarning(due, warnedOfLateResult));
                chain.doFilter(request, response);
                return true;
              });
    } catch (IOException | ServletException | RuntimeException failure) {
      Optional<Reason> reason = PassedOnFailure.of(failure);
      if (reason.isEmpty() || response.isCommitted()) {
        throw failure;
      }
      failures.passOn(
          response, due - System.nanoTime() <= 0 ? Reason.TIMED_OUT : reason.get(), failure);
    } catch (Exception undeclared) {
      throw new ServletException(undeclared);
    }
  }

  /** An asynchronous request is still being handled when its first thread returns. */
  private static void atEnd(HttpServletRequest request, Runnable release) {
    if (request.isAsyncStarted()) {
      request.getAsyncContext().addListener(new AtCompletion(release));
    } else {
      release.run();
    }
  }

  /** The container also completes a request after a timeout or an error. */
  private record AtCompletion(Runnable action) implements AsyncListener {

    @Override
    public void onComplete(AsyncEvent event) {
      action.run();
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
      event.getAsyncContext().addListener(this);
    }

    @Override
    public void onTimeout(AsyncEvent event) {}

    @Override
    public void onError(AsyncEvent event) {}
  }
}
