package dev.synod.patterns.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What sagas keep over three databases when the processes that carry them out are killed. The
 * system property {@code synod.crash.seed} gives another plan, {@code synod.crash.kills} another
 * number of kills.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public interface SagaKillContract {

  /** Until a participant without a guard has to be found; the first kill finds most. */
  int MOST_KILLS_OF_A_MUTANT = 20;

  /** Three databases, of which nobody else uses the last two. */
  SagaSite site() throws Exception;

  private static long seed() {
    return Long.getLong("synod.crash.seed", 1);
  }

  @Test
  default void theBooksBalanceAfterProcessesWereKilled() throws Exception {
    int kills = Integer.getInteger("synod.crash.kills", 5);
    SagaCampaign.Result result = new SagaCampaign(site(), Mutant.NONE, seed()).run(kills);
    System.out.println(getClass().getSimpleName() + ": " + result);
    assertThat(result.interrupted()).as("%s", result).isPositive();
    assertThat(result.completed()).as("%s", result).isPositive();
    assertThat(result.compensated()).as("%s", result).isPositive();
  }

  @Test
  default void withoutTheGuardTheBooksDoNotBalance() {
    assertThatThrownBy(
            () -> {
              for (int kill = 1; kill <= MOST_KILLS_OF_A_MUTANT; kill++) {
                new SagaCampaign(site(), Mutant.GUARD_OFF, seed() + kill).run(1);
              }
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("movements");
  }
}
