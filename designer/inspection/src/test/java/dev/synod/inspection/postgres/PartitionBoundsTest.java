package dev.synod.inspection.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.sql.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionBoundsTest {

  /** The two bounds as PostgreSQL 15 stores them, without what has no meaning here. */
  private static String bounds(int type, String lower, String upper) {
    String bound =
        """
        ({PARTITIONRANGEDATUM :kind 0 :value {CONST :consttype %d :constlen 4 :constvalue 4 \
        [ %s ]} :location 97})\
        """;
    return "{PARTITIONBOUNDSPEC :strategy r :lowerdatums %s :upperdatums %s :location 91}"
        .formatted(bound.formatted(type, lower), bound.formatted(type, upper));
  }

  private static Outcome judge(String bound, boolean fallback, long rows, String today) {
    Row partition =
        new Row(
            Map.of(
                "name",
                "events",
                "bound",
                bound,
                "fallback",
                fallback,
                "rows",
                rows,
                "today",
                today));
    return PartitionBounds.judge(List.of(partition)).outcome();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1082 | 103 38 0 0 0 0 0 0         | -122 38 0 0 0 0 0 0
          1184 | 0 -96 -25 -7 -123 4 3 0    | 0 64 -4 -106 -11 6 3 0
          """)
  void twoPeriodsShouldBeLeft(int type, String december, String january) {
    String bound = bounds(type, december, january);

    assertThat(judge(bound, false, 0, "2026-10-31")).isEqualTo(Outcome.NONE);
    assertThat(judge(bound, false, 0, "2026-11-01")).isEqualTo(Outcome.FOUND);
  }

  @Test
  void numbersDoNotEnd() {
    assertThat(judge(bounds(23, "1 0 0 0 0 0 0 0", "10 0 0 0 0 0 0 0"), false, 0, "2026-12-23"))
        .isEqualTo(Outcome.NONE);
  }

  @Test
  void theDefaultPartitionIsForNoRows() {
    assertThat(judge("", true, 0, "2026-12-23")).isEqualTo(Outcome.NONE);
    assertThat(judge("", true, 9, "2026-12-23")).isEqualTo(Outcome.FOUND);
  }
}
