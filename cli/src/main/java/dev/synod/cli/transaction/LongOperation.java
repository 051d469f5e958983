package dev.synod.cli.transaction;

import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Progress;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.store.StoreException;
import java.util.function.Supplier;

/**
 * A scan or a bulk action. It reports its progress on standard error, and continues after the loss
 * of a connection. Close it before printing the result.
 */
record LongOperation(
    ReusedConnections connections, Terminal terminal, Progress progress, Interrupt interrupt)
    implements AutoCloseable {

  /**
   * Runs a step that is safe to repeat. If its connection is lost, it runs once more on a new one.
   * An operator at a terminal is better served by an error than by a wait for a server that is
   * down.
   */
  <T> T step(Supplier<T> step) {
    long lost = connections.lost();
    try {
      return step.get();
    } catch (StoreException failure) {
      connections.discardBroken();
      if (connections.lost() == lost) {
        throw failure;
      }
      progress.clear();
      terminal.error("Note: The connection to the database was lost. Reconnecting.");
      return step.get();
    }
  }

  boolean isInterrupted() {
    return interrupt.requested();
  }

  void report(Supplier<String> status) {
    progress.showWithoutTotal(status);
  }

  void report(String what, long done, long of) {
    progress.show(what, done, of);
  }

  /** Prints a part of the result, which must not share its line with the progress. */
  void line(String text) {
    progress.clear();
    terminal.line(text);
    terminal.flush();
  }

  @Override
  public void close() {
    progress.clear();
  }
}
