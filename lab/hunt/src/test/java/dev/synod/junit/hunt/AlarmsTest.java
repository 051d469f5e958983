package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.diagnosis.Account;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmsTest {

  private static Account.Line line(String thread, boolean marked, String method, int number) {
    Place place = new Place("bank.Wallets", method, "Wallets.java", number);
    return new Account.Line(thread, new Event.Note(method), marked, false, place);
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
}
