package dev.synod.report;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.history.History;
import java.util.List;

/**
 * A recorded history with the findings of a checker.
 *
 * @param source the origin of the history, such as a file name
 * @param history the calls
 * @param findings the verdict on each guarantee
 */
public record CheckedHistory(String source, History history, List<Evidence.Finding> findings) {
  public CheckedHistory {
    findings = List.copyOf(findings);
  }
}
