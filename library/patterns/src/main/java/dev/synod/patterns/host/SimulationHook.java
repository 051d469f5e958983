package dev.synod.patterns.host;

import dev.synod.patterns.api.Internal;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a simulated test replace the JVM's clock, threads and log for the calling thread.
 *
 * <p>Applications create patterns with factories that take no {@link Host}, often long before a
 * test begins. {@link JvmHost} therefore asks this class on each call. Outside of tests, nothing is
 * installed, and the cost is one volatile read.
 */
@Internal
public final class SimulationHook {

  /** What a worker polls. */
  @Internal
  public enum Polled {
    TASKS,
    ENTRIES
  }

  /** The host of one simulated process, from its start until it crashes. */
  public interface ProcessHost extends Host {

    /** Returns the process's instance of a class of which a real process has only one. */
    <T> T singleton(Class<T> type, Supplier<T> create);

    /** Adds a warning to the trace. */
    void log(String message, @Nullable Throwable thrown);

    /** Adds a sentence about something that was not checked to the result of a passing test. */
    void caveat(String sentence);

    /** Like {@link #caveat}, unless any run of the test reports that it has checked this. */
    default void caveatUnless(boolean isChecked, String sentence) {
      if (!isChecked) {
        caveat(sentence);
      }
    }

    /** Makes a call to a store, and ends the test with an error if the store is not simulated. */
    <R> R callStore(Object store, Supplier<R> call);

    /** Ends the test with an error, and returns an exception for the caller to throw. */
    RuntimeException uncontrolled(String problem);

    /** Takes note of a step of the calling thread. */
    @Internal
    default void took(LibraryStep step) {}

    /** Waits for a worker's next poll; see {@link SimulationHook#awaitPoll}. */
    @Internal
    default void awaitPoll(Signal signal, Polled data, long pollAt, LongSupplier dueAt)
        throws InterruptedException {
      signal.awaitUntil(pollAt);
    }

    /** Returns the simulated broker, which takes a Kafka record and says if it was acknowledged. */
    @Internal
    default Optional<Predicate<Object>> broker() {
      return Optional.empty();
    }

    /**
     * Returns what this process keeps for an object, such as a copy that is on the simulated clock.
     * Objects are compared by identity.
     */
    @Internal
    default <T> T counterpart(Object original, Class<T> type, Supplier<T> create) {
      throw uncontrolled("this host keeps no " + type.getSimpleName());
    }
  }

  private static volatile @Nullable Supplier<@Nullable ProcessHost> hosts;

  private static volatile @Nullable Consumer<LibraryStep> recorder;

  private SimulationHook() {}

  /** Sets the listener for the steps of real threads. */
  @Internal
  public static void recordSteps(Consumer<LibraryStep> listener) {
    recorder = listener;
  }

  static @Nullable Consumer<LibraryStep> stepListener() {
    ProcessHost simulated = current();
    return simulated == null ? recorder : simulated::took;
  }

  /**
   * Waits for a signal or a worker's next poll. A simulation leaves out polls that would find
   * nothing.
   *
   * @param dueAt the instant, not before the poll, until which the worker has nothing to do unless
   *     the store is written; only a simulation asks for it
   */
  @Internal
  public static void awaitPoll(Host.Signal signal, Polled data, long pollAt, LongSupplier dueAt)
      throws InterruptedException {
    ProcessHost simulated = current();
    if (simulated == null) {
      signal.awaitUntil(pollAt);
    } else {
      simulated.awaitPoll(signal, data, pollAt, dueAt);
    }
  }

  /** Installs the source of the calling thread's host, which returns null in real threads. */
  public static void install(Supplier<@Nullable ProcessHost> source) {
    hosts = source;
  }

  /** Returns the host of the calling thread's simulated process, or null in a real thread. */
  public static @Nullable ProcessHost current() {
    Supplier<@Nullable ProcessHost> source = hosts;
    return source == null ? null : source.get();
  }

  /**
   * Makes a call to a store. In a simulated thread, the store must be simulated too: leases on a
   * real clock would never expire in virtual time, and the test would pass without testing them.
   */
  public static <R> R callStore(Object store, Supplier<R> call) {
    ProcessHost simulated = current();
    return simulated == null ? call.get() : simulated.callStore(store, call);
  }

  /**
   * Returns whether a store must do without notifications, because the caller is simulated. The
   * contracts of the stores allow any notification to be lost, so their clients also poll.
   */
  public static boolean dropsNotifications() {
    ProcessHost simulated = current();
    if (simulated != null) {
      simulated.caveat("LISTEN and NOTIFY; Synod's stores polled instead");
    }
    return simulated != null;
  }

  /**
   * Returns a system logger whose warnings go to the trace if a simulated thread logs them.
   * Thousands of runs with injected faults would otherwise flood the real log.
   */
  public static System.Logger logger(String name) {
    return new RedirectedLogger(System.getLogger(name));
  }

  private record RedirectedLogger(System.Logger real) implements System.Logger {

    @Override
    public String getName() {
      return real.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
      return current() == null
          ? real.isLoggable(level)
          : level.getSeverity() >= Level.WARNING.getSeverity();
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
      ProcessHost simulated = current();
      if (simulated == null) {
        real.log(level, bundle, message, thrown);
      } else if (isLoggable(level)) {
        simulated.log(message, thrown);
      }
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
      ProcessHost simulated = current();
      if (simulated == null) {
        real.log(level, bundle, format, values);
      } else if (isLoggable(level)) {
        boolean plain = values == null || values.length == 0;
        simulated.log(plain ? format : new MessageFormat(format, Locale.ROOT).format(values), null);
      }
    }
  }
}
