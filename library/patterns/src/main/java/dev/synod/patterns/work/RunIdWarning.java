package dev.synod.patterns.work;

import dev.synod.patterns.host.SimulationHook;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/** Logs once that a strict process has used the keys of work that has no run ID. */
public final class RunIdWarning {

  private static final System.Logger LOG = SimulationHook.logger(RunIdWarning.class.getName());

  private final String work;
  private final AtomicBoolean isLogged = new AtomicBoolean();

  /**
   * Creates the warning for one queue or saga.
   *
   * @param work the subject of the message, such as "A task in queue 'mail'"
   */
  public RunIdWarning(String work) {
    this.work = work;
  }

  /** Checks an attempt that has ended. */
  public void check(KeyedRequests attempt) {
    if (attempt.run().id().isEmpty()
        && attempt.hasUsedKeys()
        && StrictMode.isEnabled()
        && !isLogged.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          ("%s was stored without synod.strict=true, so it has no run ID. It shares its idempotency"
                  + " keys with any work that has the same name and ID, as in another database. If"
                  + " it is newer than this setting, set synod.strict=true in the application that"
                  + " has added it. This is logged once.")
              .formatted(work));
    }
  }
}
