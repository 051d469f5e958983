package dev.synod.stores.mariadb;

import dev.synod.patterns.conformance.RestartContract.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Tells a failure that {@link StaleRedo} has caused from every other failure after a crash. The
 * server is blamed only if its log ended in stale records, and if the same assertions pass on a
 * copy of the crashed data that differs in one byte, the end mark. The workload never runs again.
 *
 * @param data the data directory of the server
 * @param scratch an empty directory in the same file system
 * @param output receives the report, because Maven does not print why a test was aborted
 */
record CrashDiagnosis(Path data, Path scratch, Consumer<String> output) {

  static final String REDO_LOG = "ib_logfile0";

  /** Kills the server, if it runs. */
  interface Kill {
    void run() throws IOException;
  }

  /**
   * Kills the server and verifies its recovery. The test is aborted if the server is to blame.
   *
   * @param recovery starts the server and runs the assertions
   */
  void verify(Kill kill, Verification recovery) throws Exception {
    kill.run();
    Optional<StaleRedo> stale = StaleRedo.find(data.resolve(REDO_LOG));
    if (stale.isEmpty()) {
      recovery.run();
      return;
    }
    Path control = copyOfData();
    try {
      recovery.run();
    } catch (AssertionError | Exception failure) {
      kill.run();
      stale.get().restoreEndMark(control.resolve(REDO_LOG));
      Files.move(data, scratch.resolve("damaged"));
      Files.move(control, data);
      try {
        recovery.run();
      } catch (AssertionError | Exception withEndMark) {
        failure.addSuppressed(withEndMark);
        throw failure;
      }
      blameServer(stale.get(), failure);
    }
  }

  private Path copyOfData() throws IOException {
    Path copy = scratch.resolve("control");
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(data.relativize(file)));
      }
    }
    return copy;
  }

  private void blameServer(StaleRedo stale, Throwable failure) {
    String report =
        ("Known MariaDB defect: crash recovery replayed %d bytes of stale redo records at offset %d"
                + " of %s. With the end mark restored, the same data passes all assertions. The"
                + " failure was: %s")
            .formatted(stale.sizeBytes(), stale.offset(), REDO_LOG, failure.getMessage());
    output.accept("aborted: " + report);
    Assumptions.abort(report);
  }
}
