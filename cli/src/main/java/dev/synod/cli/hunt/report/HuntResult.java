package dev.synod.cli.hunt.report;

import dev.synod.junit.hunt.result.Entry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * All that is known when the build of a hunt has ended.
 *
 * @param project the real directory of the project
 * @param notes sentences about the build, without secrets, which every report must show
 * @param log the file with the build's output, as the user would name it
 */
public record HuntResult(
    Path project, List<Entry> entries, End end, Duration budget, List<String> notes, Path log) {

  /** How the build has ended. Even in a complete one, the budget may have left out trials. */
  public enum End {
    COMPLETE,
    OUT_OF_TIME,
    INTERRUPTED,
    /** It failed after some tests had run. One of the notes says why. */
    BUILD_FAILED
  }

  public HuntResult {
    entries = List.copyOf(entries);
    notes = List.copyOf(notes);
  }
}
