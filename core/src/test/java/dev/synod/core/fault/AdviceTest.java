package dev.synod.core.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdviceTest {

  @Test
  void theAdviceFitsTheDataAccessLibrary() {
    Advice sql = Advice.of(FaultKind.LOST_UPDATE, Fact.SQL);

    assertThat(sql.preferred()).containsExactly(Repair.LOCK_ROW);
    assertThat(sql.alternatives())
        .containsExactly(Repair.CONDITIONAL_UPDATE, Repair.DISTRIBUTED_LOCK);
    assertThat(Advice.of(FaultKind.LOST_UPDATE).fix())
        .startsWith("For JPA: ")
        .contains("For SQL: ");
  }

  @Test
  void theStarterComesFirstOnlyInAProjectThatHasIt() {
    assertThat(Advice.of(FaultKind.JOB_ON_EVERY_REPLICA, Fact.JOB, Fact.ROWS).preferred())
        .containsExactly(Repair.CLAIM_ROWS);
    assertThat(
            Advice.of(FaultKind.JOB_ON_EVERY_REPLICA, Fact.JOB, Fact.ROWS, Fact.STARTER)
                .preferred())
        .containsExactly(Repair.RECURRING_TASK);
  }

  @Test
  void aListenerWithRowsAndACallNeedsARepairForEach() {
    assertThat(
            Advice.of(
                    FaultKind.CONSUMER_NOT_IDEMPOTENT,
                    Fact.LISTENER,
                    Fact.ROWS,
                    Fact.CALL,
                    Fact.STARTER)
                .preferred())
        .containsExactly(Repair.IDEMPOTENT_LISTENER, Repair.IDEMPOTENCY_KEY);
  }

  @Test
  void theAdviceSaysIfNoRepairFits() {
    assertThat(Advice.of(FaultKind.DUAL_WRITE, Fact.MONGODB, Fact.MESSAGE).fix())
        .startsWith("Synod has no tested repair")
        .contains("outbox table");
  }

  @Test
  void eachRepairBelongsToAKind() {
    assertThat(Stream.of(FaultKind.values()).flatMap(each -> each.repairs().stream()))
        .contains(Repair.values());
  }
}
