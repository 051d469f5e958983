package dev.synod.junit.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.host.LibraryStep.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LibraryResultTest {

  private static final LibraryStep CLAIM = step(Kind.CLAIMS_KEY, "17");
  private static final LibraryStep FAILURE = step(Kind.FINDS_KEY_UNRESOLVED, "17");

  private static LibraryStep step(Kind kind, String key) {
    return new LibraryStep(kind, "pay", key, Duration.ZERO);
  }

  @Test
  void aRequestThatRunsAgainIsResolved() {
    assertThat(LibraryResult.unresolvedRequests(List.of(CLAIM, FAILURE, CLAIM))).isEmpty();
  }

  @Test
  void aRequestStaysUnresolvedIfOnlyAnotherKeyIsClaimed() {
    List<LibraryStep> steps = List.of(CLAIM, FAILURE, step(Kind.CLAIMS_KEY, "18"));

    assertThat(LibraryResult.unresolvedRequests(steps))
        .containsExactly(new LibraryResult(Symptom.UNRESOLVED_REQUEST, "pay"));
  }
}
