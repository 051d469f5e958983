package dev.synod.patterns.work;

import dev.synod.patterns.host.SimulationHook;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys that the application has asked for in one attempt, in any thread. Synod does
 * not see every request, so a key that was taken may have been sent. This class is thread-safe.
 */
public final class TakenKeys {

  private static final Owners OWNERS_IN_JVM = new Owners();

  private final Mutex mutex = new Mutex();
  private final Set<String> named = new TreeSet<>();
  private boolean hasRunKey;
  private boolean isSealed;
  private volatile Optional<String> runId = Optional.empty();

  /** Null once the attempt has ended, because the attempt can refer to the holder of its keys. */
  private @Nullable KeyedRequests attempt;

  /** The running attempts of a process, by the named keys that they have taken. */
  private static final class Owners {
    final Map<String, KeyedRequests> byKey = new ConcurrentHashMap<>();

    static Map<String, KeyedRequests> ofProcess() {
      SimulationHook.ProcessHost process = SimulationHook.current();
      return (process == null ? OWNERS_IN_JVM : process.singleton(Owners.class, Owners::new)).byKey;
    }
  }

  TakenKeys() {}

  void begin(KeyedRequests owner) {
    attempt = owner;
  }

  /** Returns the keys of the attempt that has received a holder, or else those of no attempt. */
  public static TakenKeys of(Record holder) {
    return Objects.requireNonNullElseGet(KeyHolders.find(holder), TakenKeys::new);
  }

  /** Returns the running attempt that has taken a named key. */
  static Optional<KeyedRequests> ownerOf(String key) {
    return Optional.ofNullable(Owners.ofProcess().get(key));
  }

  /** Makes these the keys {@linkplain #of of} the object that the application receives. */
  public void lendTo(Record holder, Optional<String> run) {
    runId = run;
    KeyHolders.register(holder, this);
  }

  /** Returns the run ID that was lent with these keys. */
  public Optional<String> runId() {
    return runId;
  }

  /**
   * Returns the key for a name.
   *
   * @throws IllegalStateException if the attempt is on record as having sent nothing
   */
  public UUID take(NamedKeys keys, String name) {
    UUID key = keys.of(name);
    return mutex.locked(() -> {
      if (isSealed) {
        throw new IllegalStateException(
            ("cannot take the idempotency key '%s': its attempt has ended without sending anything."
                    + " Wait for the threads of an attempt before it returns or throws")
                .formatted(name));
      }
      if (attempt != null && named.add(key.toString())) {
        Owners.ofProcess().put(key.toString(), attempt);
      }
      return key;
    });
  }

  /** Records the application's statement that the request with a key was declined. */
  public void decline(UUID key) {
    mutex.run(() -> {
      if (attempt != null) {
        attempt.results().decline(key.toString());
      }
    });
  }

  /** Records that the application has asked for the key of the whole task, step or action. */
  public void takeRunKey() {
    mutex.run(() -> hasRunKey = true);
  }

  /** Returns whether the application has asked for the key of the whole run. */
  public boolean hasRunKey() {
    return mutex.locked(() -> hasRunKey);
  }

  /** Returns the keys that were taken by name. */
  public List<String> named() {
    return mutex.locked(() -> List.copyOf(named));
  }

  /** Returns whether no key was taken, and then gives out no more. */
  boolean sealIfUnused() {
    return mutex.locked(() -> {
      isSealed = isSealed || (named.isEmpty() && !hasRunKey);
      return isSealed;
    });
  }

  /** Ends the attempt. Later requests of other threads no longer count as its own. */
  public void end() {
    mutex.run(() -> {
      for (String key : named) {
        Owners.ofProcess().remove(key, attempt);
      }
      attempt = null;
    });
  }
}
