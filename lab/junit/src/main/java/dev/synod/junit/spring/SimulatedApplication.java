package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import dev.synod.junit.jdbc.ObservedStatement;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.context.ApplicationContext;

/** The application of ordinary tests, as a hunt uses it. There is one for each context. */
@Internal
public final class SimulatedApplication {

  /** The system property that turns a test run into a hunt, and names its result directory. */
  public static final String PROPERTY = "synod.hunt";

  private SimulatedApplication() {}

  /** Whether the tests of this JVM run for a hunt. */
  public static boolean isHunting() {
    return !System.getProperty(PROPERTY, "").isBlank();
  }

  /**
   * Whether a test class takes part in a hunt. One with {@link Simulated} tests does not, and runs
   * as usual.
   */
  public static boolean takesPart(Class<?> testClass) {
    return isHunting() && Settings.anywhereIn(testClass).isEmpty();
  }

  /** Returns the application of a context whose test class {@link #takesPart}. */
  public static SimulatedApplication of(ApplicationContext context) {
    return new SimulatedApplication();
  }

  /** Says why nothing can be simulated in this context, whose tests still run. */
  public Optional<Obstacle> obstacle() {
    return Optional.empty();
  }

  /**
   * Records the present state, including what the calling thread's transaction has not committed.
   *
   * @throws Obstacle.Met if that is not possible
   */
  public State capture() {
    throw new UnsupportedOperationException();
  }

  /**
   * Describes the schema of the first database.
   *
   * @throws Obstacle.Met if there is none
   */
  public Schema schema() {
    throw new UnsupportedOperationException();
  }

  /**
   * Passes each statement of a real thread to a listener, in that thread and before it executes.
   * The statements of {@link #capture} are left out, including those of its flush.
   */
  public void observeStatements(Consumer<ObservedStatement> listener) {}

  /**
   * Runs an action when the context is about to close, as for {@code @DirtiesContext}, while its
   * states can still be staged. It does not run when the JVM exits.
   */
  public void beforeClose(Runnable action) {}

  /**
   * Puts the application into a state, on a clone of its databases, for the duration of some work.
   * No test may be running meanwhile.
   *
   * @throws Obstacle.Met if the state cannot be restored
   */
  public <T> T with(State state, Function<Stage, T> work) {
    throw new UnsupportedOperationException();
  }
}
