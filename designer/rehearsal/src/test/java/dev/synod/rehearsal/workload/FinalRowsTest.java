package dev.synod.rehearsal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FinalRowsTest {

  private static Call write(String text, long from, long until) {
    Operation write = new Operation.Write("k", Value.of(text));
    return until == Call.NEVER
        ? new Call(1, write, new Outcome.Unknown("timed out"), from, until)
        : new Call(1, write, new Outcome.Ok(Value.TRUE), from, until);
  }

  private static Call read(Value found) {
    return new Call(2, new Operation.Read("k"), new Outcome.Ok(found), 100, 101);
  }

  private static List<FinalRows.Lost> lost(Value found, Call... writes) {
    return new FinalRows(List.of(writes), List.of(read(found)), Set.of()).lost();
  }

  @Test
  void anAcknowledgedWriteWithoutATraceIsLost() {
    assertThat(lost(Value.NIL, write("a", 1, 2))).hasSize(1);
    assertThat(lost(Value.of("a"), write("a", 1, 2), write("b", 3, 4))).hasSize(1);
  }

  @Test
  void theLastWriteMayBeAnyOfThoseThatRanTogether() {
    assertThat(lost(Value.of("a"), write("a", 1, 5), write("b", 3, 4))).isEmpty();
    assertThat(lost(Value.of("b"), write("a", 1, 5), write("b", 3, 4))).isEmpty();
  }

  @Test
  void aWriteWithoutAnAnswerMayHaveHappenedLast() {
    assertThat(lost(Value.of("a"), write("a", 1, Call.NEVER), write("b", 3, 4))).isEmpty();
    assertThat(lost(Value.NIL, write("a", 1, Call.NEVER))).isEmpty();
  }

  @Test
  void aWriteThatIsTriedAgainCountsFromItsLastTry() {
    assertThat(lost(Value.of("b"), write("b", 1, 2), write("a", 3, 4), write("b", 5, 6))).isEmpty();
  }

  @Test
  void aDeletedRowProvesNothing() {
    assertThat(
            new FinalRows(List.of(write("a", 1, 2)), List.of(read(Value.NIL)), Set.of("k")).lost())
        .isEmpty();
  }
}
