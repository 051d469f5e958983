package dev.synod.cli.prove;

import dev.synod.prover.run.RunLog;
import dev.synod.simulator.World;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Passes what a simulated library logs through {@code java.util.logging} or {@link System.Logger}
 * to the {@link RunLog}. It also keeps these messages off the console, which thousands of runs
 * would flood.
 */
final class JdkLogCapture extends Handler {

  private static final AtomicBoolean INSTALLED = new AtomicBoolean();

  private final Formatter formatter = new SimpleFormatter();

  private JdkLogCapture() {}

  /** Installs the capture for the life of the JVM. It does not affect code outside of runs. */
  static void install() {
    if (INSTALLED.getAndSet(true)) {
      return;
    }
    Logger root = Logger.getLogger("");
    for (Handler console : root.getHandlers()) {
      Filter earlier = console.getFilter();
      console.setFilter(record -> !isInARun() && (earlier == null || earlier.isLoggable(record)));
    }
    root.addHandler(new JdkLogCapture());
  }

  private static boolean isInARun() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.anyMatch(frame -> frame.getClassName().equals(World.class.getName())));
  }

  @Override
  public void publish(LogRecord record) {
    RunLog.write(level(record), () -> formatter.formatMessage(record), record.getThrown());
  }

  private static System.Logger.Level level(LogRecord record) {
    int value = record.getLevel().intValue();
    if (value >= Level.SEVERE.intValue()) {
      return System.Logger.Level.ERROR;
    }
    if (value >= Level.WARNING.intValue()) {
      return System.Logger.Level.WARNING;
    }
    return value >= Level.INFO.intValue() ? System.Logger.Level.INFO : System.Logger.Level.DEBUG;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
