package dev.synod.driver.report;

import static dev.synod.driver.report.Entries.DEPOSIT;
import static dev.synod.driver.report.Entries.LOST_UPDATE;
import static dev.synod.driver.report.Entries.RENAME;
import static dev.synod.driver.report.Entries.WITHDRAW;
import static dev.synod.driver.report.Entries.alarm;
import static dev.synod.driver.report.Entries.at;
import static dev.synod.driver.report.Entries.lostUpdate;
import static dev.synod.driver.report.Entries.race;
import static dev.synod.driver.report.Entries.rows;
import static dev.synod.driver.report.Entries.trial;
import static dev.synod.driver.report.Entries.tried;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.fault.Advice;
import dev.synod.core.fault.FaultKind;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Alarm.Certainty;
import dev.synod.junit.hunt.result.Alarm.Symptom;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Place;
import dev.synod.junit.hunt.result.Trial;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CausesTest {

  private static final String WITHDRAW_ID = "hunt:POST/wallets/{id}/withdraw:race";
  private static final String DEPOSIT_ID = "hunt:POST/wallets/{id}/deposit:race";

  /** The order of the tests must not matter. */
  private static List<Cause> group(Entry.Tried... tried) {
    List<Cause> findings = Causes.of(List.of(tried));
    assertThat(Causes.of(List.of(tried).reversed())).isEqualTo(findings);
    return findings;
  }

  private static List<String> ids(Entry.Tried... tried) {
    return group(tried).stream().map(Cause::id).toList();
  }

  @Test
  void oneFaultInSeveralTrialsIsOneFinding() {
    List<Cause> findings =
        group(
            tried(race(RENAME, WITHDRAW), lostUpdate(at("withdraw", 18))),
            tried(race(DEPOSIT, WITHDRAW), rows("wallet", null, at("deposit", 30))),
            tried(trial(Trial.Kind.RACE, 2, WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 19))),
            tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 18))),
            tried(race("Wallets.withdraw", "Wallets.withdraw"), lostUpdate(at("withdraw", 18))));

    assertThat(findings).extracting(Cause::id).containsExactly(WITHDRAW_ID);
    assertThat(findings.getFirst().trials()).hasSize(5).startsWith(WITHDRAW + " twice");
    assertThat(findings.getFirst().needsTwoInstances()).isFalse();
  }

  @Test
  void twoFaultyMethodsAreTwoFindingsEvenIfTheyShareALookupOrARepository() {
    Place save = new Place("bank.WalletDao", "save", "WalletDao.java", 9);

    assertThat(
            ids(
                tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("find", 40), at("withdraw", 0))),
                tried(race(DEPOSIT, DEPOSIT), lostUpdate(at("find", 40), at("deposit", 0)))))
        .containsExactly(DEPOSIT_ID, WITHDRAW_ID);
    assertThat(
            ids(
                tried(race(WITHDRAW, WITHDRAW), lostUpdate(save)),
                tried(race(DEPOSIT, DEPOSIT), lostUpdate(save))))
        .containsExactly(DEPOSIT_ID, WITHDRAW_ID);
  }

  @Test
  void aGenericMethodHasAFindingForEachTable() {
    assertThat(
            ids(
                tried(race(WITHDRAW, WITHDRAW), rows("wallet", LOST_UPDATE, at("update", 5))),
                tried(race(DEPOSIT, DEPOSIT), rows("card", LOST_UPDATE, at("update", 5)))))
        .containsExactly(DEPOSIT_ID, WITHDRAW_ID);
  }

  @Test
  void aMethodThatOverwritesOthersIsAFindingOfItsOwn() {
    assertThat(
            ids(
                tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 18))),
                tried(race(WITHDRAW, RENAME), lostUpdate(at("rename", 50))),
                tried(race(RENAME, DEPOSIT), lostUpdate(at("lambda$rename$3", 51)))))
        .containsExactly("hunt:Wallets.rename:race", WITHDRAW_ID);
  }

  @Test
  void anIdDependsNeitherOnLinesNorOnTheAnomalyNorOnTheRequestThatIsBlamed() {
    Alarm.Anomaly other = new Alarm.Anomaly(Advice.of(FaultKind.CHECK_THEN_INSERT), "");

    assertThat(ids(tried(race(WITHDRAW, WITHDRAW), rows("wallet", other, at("debit", 77)))))
        .isEqualTo(ids(tried(race(WITHDRAW, WITHDRAW), rows("ledger", null))))
        .containsExactly(WITHDRAW_ID);
    assertThat(ids(tried(race("B.b", "A.a"), lostUpdate(at("a", 1)))))
        .isEqualTo(ids(tried(race("A.a", "B.b"), lostUpdate(at("b", 2)))))
        .containsExactly("hunt:A.a+B.b:race");
  }

  @Test
  void anAcceptanceSurvivesANewTestOfTheSameFault() {
    Cause finding =
        group(
                tried(race("Wallets.withdraw", "Wallets.withdraw"), lostUpdate(at("withdraw", 18))),
                tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 18))))
            .getFirst();

    assertThat(finding.accepted(Map.of("hunt:Wallets.withdraw:race", "known")).acceptance())
        .isEqualTo("known");
  }

  @Test
  void twoFaultsOfOneOperationShareNoId() {
    List<Cause> findings =
        group(
            tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("charge", 60))),
            tried(race(WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 18))));

    assertThat(findings).hasSize(2).flatExtracting(Cause::ids).doesNotHaveDuplicates();
  }

  @Test
  void aQuestionJoinsTheFindingOfItsCauseButNoOther() {
    Alarm question = alarm(Certainty.QUESTION, Symptom.RESPONSES, at("withdraw", 19));
    List<Cause> findings =
        group(
            tried(race(WITHDRAW, WITHDRAW), question),
            tried(race(WITHDRAW, "GET /total"), question),
            tried(trial(Trial.Kind.RACE, 2, WITHDRAW, WITHDRAW), lostUpdate(at("withdraw", 18))));

    assertThat(findings)
        .extracting(Cause::id)
        .containsExactly(WITHDRAW_ID, "hunt:GET/total+POST/wallets/{id}/withdraw:race-question");
    assertThat(findings.getFirst().trials()).hasSize(2);
    assertThat(findings.getFirst().needsTwoInstances()).isTrue();
  }

  @Test
  void wrongRowsRankBeforeErrorsAndRacesBeforeCrashes() {
    assertThat(
            ids(
                tried(race("A.a", "A.a"), alarm(Certainty.NOTE, Symptom.ERROR)),
                tried(race("B.b", "B.b"), alarm(Certainty.QUESTION, Symptom.RESPONSES)),
                tried(race("C.c", "C.c"), alarm(Certainty.FINDING, Symptom.DEADLOCK)),
                tried(trial(Trial.Kind.CRASH, 1, "D.d"), rows("wallet", null, at("d", 1))),
                tried(race("D.d", "D.d"), lostUpdate(at("d", 1)))))
        .containsExactly(
            "hunt:D.d:race",
            "hunt:D.d:crash",
            "hunt:C.c:deadlock",
            "hunt:B.b:race-question",
            "hunt:A.a:race-note");
  }

  @Test
  void theExampleRunsTheOperationsThatTheIdNames() {
    Cause finding =
        new Cause(
            List.of("hunt:A.a+C.c:race"),
            List.of(
                new Sighting(race("A.a", "B.b"), lostUpdate()),
                new Sighting(race("C.c", "A.a"), lostUpdate())),
            null);

    assertThat(finding.trials()).startsWith("C.c with A.a");
  }
}
