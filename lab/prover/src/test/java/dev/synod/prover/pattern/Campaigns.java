package dev.synod.prover.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.campaign.PatternCampaign;
import dev.synod.prover.campaign.PatternScenario;
import dev.synod.prover.campaign.PatternTotals;
import dev.synod.prover.coordination.PatternFault;
import dev.synod.prover.coordination.StoreModel;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What all tests of scenarios ask of them. */
public final class Campaigns {

  private Campaigns() {}

  public static PatternTotals run(PatternScenario scenario, long seeds) {
    return PatternCampaign.run(scenario, 0, seeds, 2, totals -> true, () -> false);
  }

  /** Runs seeds in order until one violates this guarantee, or all are done. */
  public static PatternTotals until(String guarantee, PatternScenario scenario, long seeds) {
    return PatternCampaign.run(
        scenario, 0, seeds, 1, totals -> !totals.broken().containsKey(guarantee), () -> false);
  }

  /** The promises hold but for these, each of which is broken in some seed. */
  public static void assertBreaksOnly(
      PatternScenario scenario, PatternTotals totals, Guarantee... expected) {
    TreeSet<String> broken = new TreeSet<>(totals.broken().keySet());
    scenario.unpromised().forEach(guarantee -> broken.remove(guarantee.id()));
    TreeSet<String> ids = new TreeSet<>();
    for (Guarantee guarantee : expected) {
      ids.add(guarantee.id());
    }
    assertThat(broken).as("%s", totals.broken()).isEqualTo(ids);
  }

  /** The standby is away at times, and the primary restarts without it. */
  public static void assertNothingIsAnsweredThatAStandbyLacks(
      PatternScenario scenario, long seeds) {
    PatternTotals totals = run(scenario, seeds);

    assertBreaksOnly(scenario, totals);
    assertThat(totals.faults().keySet())
        .contains(
            PatternFault.STANDBY_AWAY.label(),
            PatternFault.FAIL_OVER.label(),
            PatternFault.LOST_WRITE.label());
  }

  /** What all patterns but limits have to bear. */
  private static final List<PatternFault> SCARCITY =
      List.of(
          PatternFault.NO_THREAD,
          PatternFault.LATE_THREAD,
          PatternFault.LATE_REPLY,
          PatternFault.BUSY_THREADS,
          PatternFault.NO_LOGIN,
          PatternFault.CUT_OFF);

  /** Faults that need a certain workload or store, and that their own tests look for. */
  private static final List<PatternFault> SPECIAL =
      List.of(
          PatternFault.OLD_VERSION,
          PatternFault.DISK_STALL,
          PatternFault.HUNG_HANDLER,
          PatternFault.COMPUTING_HANDLER,
          PatternFault.CRASHING_HANDLER);

  public static void assertProcessesLackWhatTheyNeed(PatternTotals totals) {
    assertThat(totals.faults().keySet())
        .containsAll(SCARCITY.stream().map(PatternFault::label).toList());
  }

  /**
   * No fault is inert; only some patterns have writes that a restart loses.
   *
   * @param foreign what cannot affect this pattern
   */
  public static void assertEveryFaultOccurs(
      PatternTotals totals, StoreModel store, PatternFault... foreign) {
    TreeSet<String> expected = new TreeSet<>();
    for (PatternFault kind : PatternFault.values()) {
      boolean ofFailOver = kind == PatternFault.FAIL_OVER || kind == PatternFault.LOST_WRITE;
      if (store == StoreModel.ASYNC || !ofFailOver) {
        expected.add(kind.label());
      }
    }
    expected.remove(PatternFault.STANDBY_AWAY.label());
    for (PatternFault kind : foreign) {
      expected.remove(kind.label());
    }
    TreeSet<String> occurred = new TreeSet<>(totals.faults().keySet());
    if (store != StoreModel.ASYNC) {
      occurred.remove(PatternFault.LOST_WRITE.label());
    }
    for (PatternFault kind : Stream.concat(SCARCITY.stream(), SPECIAL.stream()).toList()) {
      expected.remove(kind.label());
      occurred.remove(kind.label());
    }
    assertThat(occurred).isEqualTo(expected);
  }
}
