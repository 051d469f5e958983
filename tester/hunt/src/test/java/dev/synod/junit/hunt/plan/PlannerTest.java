package dev.synod.junit.hunt.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.call.EndpointCall;
import dev.synod.junit.hunt.call.HttpContent;
import dev.synod.junit.hunt.call.Recorded;
import dev.synod.junit.hunt.partner.Partners;
import dev.synod.junit.outcome.Reply;
import dev.synod.junit.spring.http.RecordedExchange;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlannerTest {

  @Test
  void updatesOfDifferentFieldsArePairedAcrossTests() {
    assertThat(racesOfUpdates("name=ann", "name=bob")).isEqualTo(1);
    assertThat(racesOfUpdates("name=ann", "email=bob")).isEqualTo(2);
  }

  @Test
  void updatesWithDifferentChoicesArePairedAcrossTests() {
    assertThat(racesOfUpdates("approved=true", "approved=false")).isEqualTo(2);
    assertThat(racesOfUpdates("status=paid", "status=canceled")).isEqualTo(2);
    assertThat(racesOfUpdates("to={\"ok\":true}", "to={\"ok\":false}")).isEqualTo(2);
    assertThat(racesOfUpdates("id=1&approved=true", "id=2&approved=true")).isEqualTo(1);
  }

  @Test
  void aReservationExcusesARaceButNoCrash() {
    URI uri = URI.create("http://partner.test/reservations");
    Partners partners =
        new Partners(List.of(new RecordedExchange("POST", uri, "", 200, Map.of(), "")), List.of());
    EndpointCall call = new EndpointCall("/trips", "/trips", null, null, null, null, Set.of());
    Recorded trip =
        new Recorded(
            "test", call, Reply.of(200, ""), List.of(), Set.of(), Set.of(), null, partners, false);

    assertThat(Scripts.race(trip, trip, call, List.of()).doubt()).contains("reservation");
    assertThat(Scripts.crash(trip).doubt()).isEmpty();
  }

  private static long racesOfUpdates(String... queries) {
    Planner planner = new Planner();
    for (String query : queries) {
      HttpContent content =
          new HttpContent(
              "PATCH", "/me", query, List.of(), List.of(), ByteBuffer.allocate(0), List.of());
      EndpointCall call = new EndpointCall("/me", "/me", content, null, null, null, Set.of());
      planner.add(
          new Recorded(
              "test of " + query,
              call,
              Reply.of(200, ""),
              List.of("update member"),
              Set.of(),
              Set.of("member"),
              null,
              Partners.NONE,
              false));
    }
    return planner.take().stream().filter(each -> each.trial().operations().size() == 2).count();
  }
}
