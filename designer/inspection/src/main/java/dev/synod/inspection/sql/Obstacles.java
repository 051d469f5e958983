package dev.synod.inspection.sql;

import dev.synod.inspection.server.Finding;
import java.util.List;
import java.util.stream.Stream;

/** Reasons not to write to a server. */
public final class Obstacles {

  private Obstacles() {}

  /** A cause that is found if the query gives any row, which its column {@code name} names. */
  public static Check<ReadingSession> any(String cause, String mend, String query) {
    return Check.ofRows(
        "obstacle",
        cause,
        Finding.Danger.LIMIT,
        "any",
        mend,
        query,
        rows -> Names.none(rows, "none"));
  }

  /** A line for each cause of trouble that is found, or that cannot be ruled out. */
  public static List<String> of(ReadingSession session, List<Check<ReadingSession>> checks) {
    return Check.askAll(checks, session).stream().flatMap(Obstacles::line).toList();
  }

  private static Stream<String> line(Finding finding) {
    return switch (finding.outcome()) {
      case FOUND ->
          Stream.of("%s (%s): %s".formatted(finding.cause(), finding.measured(), finding.mend()));
      case UNKNOWN ->
          Stream.of("Cannot rule out \"%s\": %s".formatted(finding.cause(), finding.measured()));
      case NONE -> Stream.empty();
    };
  }
}
