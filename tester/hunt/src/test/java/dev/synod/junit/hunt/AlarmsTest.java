package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.diagnosis.Account;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Place;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlarmsTest {

  private static Account.Line line(String thread, boolean marked, String method, int number) {
    Place place = new Place("bank.Wallets", method, "Wallets.java", number);
    return new Account.Line(thread, new Event.Note(method), marked, false, List.of(place));
  }

  @Test
  void theRequestThatOverwritesIsAtFaultAlthoughTheOtherWritesFirst() {
    List<Account.Line> lines =
        List.of(
            line("a", true, "deposit", 10),
            line("b", false, "audit", 40),
            line("b", true, "find", 30),
            line("b", true, "rename", 0));

    assertThat(Alarms.places(new Account(List.of(), null, lines)))
        .extracting(place -> place.method())
        .containsExactly("find", "rename", "audit");
  }

  private static Place at(String type, int line) {
    return new Place(type, "run", type, line);
  }

  private static Account.Line step(boolean marked, Place... stack) {
    return new Account.Line("a", new Event.Note(""), marked, false, List.of(stack));
  }

  private static List<String> origins(Account.Line... steps) {
    return Alarms.origins(new Account(List.of(), null, List.of(steps))).stream()
        .map(Object::toString)
        .toList();
  }

  @Test
  void theOriginIsNeitherInAFilterNorInAJdbcWrapper() {
    assertThat(
            origins(
                step(true, at("Jdbc", 39), at("Filter", 23)),
                step(false, at("Jdbc", 39), at("Users", 83), at("Api", 5)),
                step(true, at("Jdbc", 27), at("Users", 96), at("Api", 5))))
        .containsExactly("Users:83");
  }

  @Test
  void theOriginOfAWriteAtTheCommitIsWithinItsTransaction() {
    assertThat(
            origins(
                step(true, at("Dao", 9), at("Users", 83), at("Users", 0), at("Api", 5)),
                step(true, at("Users", 0), at("Api", 5))))
        .containsExactly("Dao:9", "Users:83");
  }

  @Test
  void aStaleAuthenticationIsHarmlessOnlyIfTheSerialOrderRefusesTheCredentials() {
    Account account =
        new Account(
            List.of(),
            null,
            List.of(line("a", true, "loadUserByUsername", 9), line("a", true, "rename", 20)));

    assertThat(HarmlessCauses.outlivesCredentials(account, serialResult("status 401"))).isTrue();
    assertThat(HarmlessCauses.outlivesCredentials(account, serialResult("status 409"))).isFalse();
    assertThat(Alarms.places(account).getFirst().method()).isEqualTo("rename");
  }

  private static List<Difference> serialResult(String result) {
    return List.of(
        new Difference(
            Difference.Part.RESPONSE,
            Difference.Kind.CHANGED,
            "a",
            "",
            List.of(new Difference.Column("result", "status 200", result))));
  }

  @Test
  void startupCodeThatSendsStoredRowsIsNoExcuse() {
    Event send = new Event.Call(Event.Target.BROKER, "sends orders", true, "", List.of());
    Event query =
        new Event.Statement(1, "select 1", true, 0, new Event.Result.Updated(0), List.of());

    assertThat(HarmlessCauses.sendsAtEachStart(startup(send))).isTrue();
    assertThat(HarmlessCauses.sendsAtEachStart(startup(query, send))).isFalse();
  }

  private static Account startup(Event... events) {
    return new Account(
        List.of(),
        null,
        Stream.concat(Stream.of(new Event.Restart("shop")), Stream.of(events))
            .map(each -> new Account.Line("shop", each, false, true, List.of()))
            .toList());
  }
}
