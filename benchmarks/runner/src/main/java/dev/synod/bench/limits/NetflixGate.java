package dev.synod.bench.limits;

import com.netflix.concurrency.limits.Limit;
import com.netflix.concurrency.limits.Limiter;
import com.netflix.concurrency.limits.limiter.SimpleLimiter;
import dev.synod.patterns.call.Admission;
import dev.synod.patterns.call.CallRefusedException;
import dev.synod.patterns.host.Host;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** A limiter of Netflix concurrency-limits in the simulation, by its clock. */
final class NetflixGate implements Admission {

  private final Limiter<Void> limiter;
  private final Map<Long, Limiter.Listener> admitted = new HashMap<>();
  private long last;

  NetflixGate(Host host, Limit limit) {
    limiter = SimpleLimiter.newBuilder().limit(limit).nanoClock(host::nanoTime).build();
  }

  @Override
  public long enter(long deadline) {
    Limiter.Listener listener =
        limiter.acquire(null).orElseThrow(() -> new CallRefusedException("beyond the limit"));
    admitted.put(++last, listener);
    return last;
  }

  @Override
  public void leave(long ticket, Ending ending) {
    Limiter.Listener listener = Objects.requireNonNull(admitted.remove(ticket));
    switch (ending) {
      case ANSWERED -> listener.onSuccess();
      case OVERLOADED -> listener.onDropped();
      case IGNORED -> listener.onIgnore();
    }
  }
}
