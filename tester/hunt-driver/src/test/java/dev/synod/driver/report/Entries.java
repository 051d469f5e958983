package dev.synod.driver.report;

import dev.synod.core.fault.Advice;
import dev.synod.core.fault.Fact;
import dev.synod.core.fault.FaultKind;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Alarm.Certainty;
import dev.synod.junit.hunt.result.Alarm.Symptom;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Place;
import dev.synod.junit.hunt.result.Trial;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Entries as the tests of a small bank would produce them. */
public final class Entries {

  public static final String TEST = "bank.WalletsTest#pays";
  public static final String WITHDRAW = "POST /wallets/{id}/withdraw";
  public static final String DEPOSIT = "POST /wallets/{id}/deposit";
  public static final String RENAME = "PUT /wallets/{id}";

  public static final String TRACE =
      """
        a                                │ b                                │
      ✗ select balance from wallet → 100 │                                  │ Wallets.java:18
      ✗                                  │ update wallet set balance=70     │ Wallets.java:19
      ✗ update wallet set balance=70     │                                  │ Wallets.java:19
      """;

  public static final Alarm.Anomaly LOST_UPDATE =
      new Alarm.Anomaly(Advice.of(FaultKind.LOST_UPDATE, Fact.SQL), "a overwrote the update by b.");

  private Entries() {}

  public static Trial trial(Trial.Kind kind, int instances, String... operations) {
    return new Trial(kind, List.of(operations), instances, List.of(TEST));
  }

  public static Trial race(String one, String other) {
    return trial(Trial.Kind.RACE, 1, one, other);
  }

  public static Entry.Tried tried(Trial trial, Alarm... alarms) {
    return new Entry.Tried(trial, 25, List.of(), List.of(alarms));
  }

  public static Entry endpoints(String... names) {
    return new Entry.Declared(
        Stream.of(names)
            .map(name -> new Operation(Operation.Kind.ENDPOINT, name, null, List.of()))
            .toList());
  }

  public static Entry called(String endpoint, Entry.Use use) {
    return new Entry.Called(Operation.Kind.ENDPOINT, endpoint, use, TEST);
  }

  public static Place at(String method, int line) {
    return new Place("bank.Wallets", method, line == 0 ? "" : "Wallets.java", line);
  }

  public static Alarm lostUpdate(Place... places) {
    return rows("wallet", LOST_UPDATE, places);
  }

  public static Alarm rows(String table, Alarm.@Nullable Anomaly anomaly, Place... places) {
    return finding(new Alarm.Change(table, "id=1", "balance", "70", "40"), anomaly, null, places);
  }

  public static Alarm finding(
      Alarm.Change change,
      Alarm.@Nullable Anomaly anomaly,
      Alarm.@Nullable Test test,
      Place... places) {
    return new Alarm(
        Certainty.FINDING,
        Symptom.ROWS,
        "No serial order of the requests leaves these rows.",
        "",
        List.of(change),
        TRACE,
        anomaly,
        List.of(places),
        test);
  }

  public static Alarm alarm(Certainty certainty, Symptom symptom, Place... places) {
    return new Alarm(
        certainty,
        symptom,
        "A response is unlike that in any serial order.",
        certainty == Certainty.FINDING ? "" : "This is harmless unless the caller relies on it.",
        List.of(new Alarm.Change("response of b", "", "status", "200", "409")),
        TRACE,
        null,
        List.of(places),
        null);
  }
}
