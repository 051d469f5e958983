package dev.synod.micrometer;

import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.CallEvent;
import dev.synod.patterns.call.CallsBuilder;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates an observation for each call to a service and for each of its attempts. Register it with
 * {@code ObservedCalls.observe(Calls.to("stock"), "stock", registry, null)}. Requests made by an
 * attempt are traced as children of its span, unless attempts run in separate threads.
 */
public final class ObservedCalls implements Admission, Consumer<CallEvent> {

  /** The innermost call of each thread. */
  private static final ThreadLocal<@Nullable OpenCall> CALLS = new ThreadLocal<>();

  private final String service;
  private final ObservationRegistry observations;
  private final @Nullable Admission limit;
  private final AtomicLong tickets = new AtomicLong();
  private final Map<Long, OpenAttempt> attempts = new ConcurrentHashMap<>();

  /** The limit's tickets of attempts that are still running after their call has moved on. */
  private final Map<Long, Long> abandoned = new ConcurrentHashMap<>();

  /** A call that has begun in this thread. */
  private static final class OpenCall {
    private final ObservedCalls owner;
    private final @Nullable OpenCall around;
    private final Observation observation;
    private final Observation.Scope scope;
    private boolean trying;
    private boolean retrying;

    OpenCall(ObservedCalls owner, @Nullable OpenCall around, Observation observation) {
      this.owner = owner;
      this.around = around;
      this.observation = observation;
      this.scope = observation.openScope();
    }
  }

  /**
   * An attempt under way.
   *
   * @param ticket of the limit
   * @param call that it belongs to, and its scope; null for a hedge, which ends in another thread
   */
  private record OpenAttempt(
      long ticket,
      Observation observation,
      @Nullable OpenCall call,
      Observation.@Nullable Scope scope) {}

  private ObservedCalls(
      String service, ObservationRegistry observations, @Nullable Admission limit) {
    this.service = service;
    this.observations = observations;
    this.limit = limit;
  }

  /**
   * Adds observations to a {@link CallsBuilder}.
   *
   * @param service the service name, used as the {@code name} key value
   * @param limit the admission control to apply to attempts, or null for none
   */
  public static CallsBuilder observe(
      CallsBuilder calls,
      String service,
      ObservationRegistry observations,
      @Nullable Admission limit) {
    ObservedCalls observed = new ObservedCalls(service, observations, limit);
    return calls.admission(observed).onEvent(observed);
  }

  @Override
  public long enter(long deadline) throws InterruptedException {
    // Only a hedge asks for admission without waiting, that is, with a deadline that has passed.
    boolean hedge = deadline - System.nanoTime() <= 0;
    OpenCall call = call(hedge);
    long ticket = limit == null ? 0 : limit.enter(deadline);
    Observation attempt = named("synod.attempt").parentObservation(call.observation).start();
    long id = tickets.incrementAndGet();
    call.retrying = false;
    call.trying = true;
    attempts.put(
        id,
        hedge
            ? new OpenAttempt(ticket, attempt, null, null)
            : new OpenAttempt(ticket, attempt, call, attempt.openScope()));
    return id;
  }

  /** The call that an attempt belongs to, begun if this is its first one. */
  private OpenCall call(boolean hedge) {
    OpenCall current = CALLS.get();
    if (current != null && current.owner == this && (hedge || current.retrying)) {
      return current;
    }
    if (current != null && !current.trying) {
      end(current, null); // an error has ended it without an event
      return call(hedge);
    }
    OpenCall begun = new OpenCall(this, current, named("synod.calling").start());
    CALLS.set(begun);
    return begun;
  }

  private Observation named(String observation) {
    return Observation.createNotStarted(observation, observations)
        .lowCardinalityKeyValue("name", service);
  }

  @Override
  public void leave(long id, Ending ending) {
    OpenAttempt attempt = attempts.remove(id);
    if (attempt != null) {
      stop(attempt, ending);
    }
    Long ticket = attempt == null ? abandoned.remove(id) : Long.valueOf(attempt.ticket());
    if (limit != null && ticket != null) {
      limit.leave(ticket, ending);
    }
  }

  /** Ends the observation now, because only the calling thread can close its scope. */
  @Override
  public void abandon(long id, Ending ending) {
    OpenAttempt attempt = attempts.remove(id);
    if (attempt != null) {
      abandoned.put(id, attempt.ticket());
      stop(attempt, ending);
      if (limit != null) {
        limit.abandon(attempt.ticket(), ending);
      }
    }
  }

  private static void stop(OpenAttempt attempt, Ending ending) {
    if (attempt.scope() != null) {
      attempt.scope().close();
    }
    if (attempt.call() != null) {
      attempt.call().trying = false;
    }
    attempt
        .observation()
        .lowCardinalityKeyValue("ending", ending.name().toLowerCase(Locale.ROOT))
        .stop();
  }

  @Override
  public void accept(CallEvent event) {
    OpenCall call = CALLS.get();
    if (call == null || call.owner != this || call.trying) {
      return; // a call that was refused before its first attempt
    }
    switch (event.kind()) {
      case RETRIED -> call.retrying = true;
      case ANSWERED, FAILED, REFUSED -> end(call, event.failure());
      default -> {} // the call goes on
    }
  }

  private static void end(OpenCall call, @Nullable Throwable failure) {
    call.scope.close();
    if (failure != null) {
      call.observation.error(failure);
    }
    call.observation.stop();
    if (call.around == null) {
      CALLS.remove();
    } else {
      CALLS.set(call.around);
    }
  }
}
