package dev.synod.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rehearsal.PublishedLag.Status;
import dev.synod.testing.Large;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniStateTest {

  private static PatroniState state(String limit, long position, String standby) {
    return PatroniState.parse(
        "/service/shop/",
        """
        /service/shop/config
        {"loop_wait":3,"maximum_lag_on_failover":%s}
        /service/shop/leader
        node1
        /service/shop/status
        {"optime":%s,"retain_slots":["node1"]}
        /service/shop/sync
        {"leader":"node1","quorum":0,"sync_standby":%s}
        """
            .formatted(limit, position, standby));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1001, 0, \"node2\", EXCEEDS_LIMIT",
    "500, 1500, 0, \"node2\", WITHIN_LIMIT",
    "500, 1501, 0, \"node3\", EXCEEDS_LIMIT",
    "0, 1000, 0, \"node2\", NOT_PUBLISHED",
    "0, 900, 0, \"node2\", NOT_PUBLISHED",
    "500, 1100, 4000, \"node2\", NOT_PUBLISHED",
    "500, 1501, 0, null, STANDBY_DROPPED"
  })
  void onlyAPublishedPositionCountsAsLag(
      String limit, long published, long injected, String standby, Status expected) {
    PatroniState before = state(limit, 1_000, "\"node2\"");

    assertThat(
            state(limit, published, standby).lag(before, 1_000, injected, Duration.ZERO).status())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"\"2048\", 2048", "\"16MB\", 1048576", "null, 1048576", "-1, -1", "1e9, 1000000000"})
  void theLimitIsReadAsPatroniReadsIt(String written, long expected) {
    assertThat(state(written, 0, "null").limitBytes()).isEqualTo(expected);
  }

  @Test
  @Large
  void anEtcdThatDoesNotAnswerLeavesTheLimitUntested() {
    PatroniState unknown = PatroniState.parse("/service/shop/", "");

    assertThat(unknown.lag(unknown, 1_000, 0, Duration.ZERO).exercisesLimit()).isFalse();
  }
}
