package dev.synod.junit.diagnosis;

import dev.synod.core.api.Internal;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a run as values. Its statements show their parameters, which may be secrets.
 *
 * @param table the events with a column for each thread, without the lines about the anomaly
 * @param cause null if none of the common anomalies was recognized
 * @param lines the events of the table
 */
@Internal
public record Account(String table, @Nullable Cause cause, List<Line> lines) {

  /**
   * The anomaly of a run.
   *
   * @param story a sentence about what the threads did
   */
  @Internal
  public record Cause(String title, String story, String fix) {}

  /**
   * An event.
   *
   * @param marked whether it is part of the anomaly
   * @param writes whether it is a statement or a call that changed something
   * @param place null if the project's code was not on the stack
   */
  @Internal
  public record Line(
      String thread, Event event, boolean marked, boolean writes, @Nullable Place place) {}

  /** Copies the list. */
  public Account {
    lines = List.copyOf(lines);
  }
}
