package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.StoreException;
import java.lang.System.Logger.Level;

/**
 * A schema script that a store can work without. No failure of such a script stops the start, not
 * even a lost connection: a socket timeout during an index build closes the connection, and a real
 * outage fails the store's next call.
 *
 * @param resource the script's path on the class path
 * @param consequence a sentence about what is missing without the script, without its period
 */
@Internal
public record OptionalScript(String resource, String consequence) {

  /** Runs the script, and logs a failure as a warning that names the manual procedure. */
  public void attempt(Runnable script) {
    try {
      script.run();
    } catch (StoreException obstacle) {
      logSkipped(String.valueOf(obstacle.getMessage()));
    }
  }

  void logSkipped(String cause) {
    System.getLogger(OptionalScript.class.getPackageName())
        .log(
            Level.WARNING,
            ("An optional upgrade was skipped. %s. As the tables' owner, run %s in a session"
                    + " without timeouts; see \"Upgrading the task table\" in the manual."
                    + " Cause: %s")
                .formatted(consequence, resource, cause));
  }
}
