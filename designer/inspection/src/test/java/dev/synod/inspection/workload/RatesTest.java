package dev.synod.inspection.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.Snapshot.Counters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RatesTest {

  private static Snapshot at(double seconds, String epoch, Map<String, Counters> tables) {
    return new Snapshot(seconds, epoch, null, true, tables);
  }

  @Test
  void searchesOfTheServerItselfAreNoReads() {
    // Each of 100 new lines looks for its order and its article, and 20 updates for their row.
    Snapshot first = at(10, "a", Map.of("articles", new Counters(50, 0, 0, 0)));
    Snapshot second =
        at(
            20,
            "a",
            Map.of(
                "lines", new Counters(0, 100, 0, 0),
                "orders", new Counters(100, 10, 0, 0),
                "articles", new Counters(50 + 100 + 20 + 30, 0, 20, 0)));

    Map<String, Rates> rates = Rates.between(Shop.SCHEMA, first, second);

    assertThat(rates)
        .containsEntry("lines", new Rates(0, 10, 0, 0))
        .containsEntry("orders", new Rates(0, 1, 0, 0))
        .containsEntry("articles", new Rates(3, 0, 2, 0));
  }

  @Test
  void readsOfReplicasAreAddedAndTheirWritesAreNot() {
    Observation primary =
        Shop.observed(Shop.SCHEMA, Map.of("log", new Rates(5, 7, 0, 0)), List.of());
    Observation replica =
        Shop.observed(Shop.SCHEMA, Map.of("log", new Rates(9, 0, 0, 0)), List.of());

    assertThat(Observation.merged(List.of(primary, replica))).hasSize(2);
    assertThat(Observation.merged(List.of(Shop.of("a", primary), Shop.of("a", replica))))
        .singleElement()
        .extracting(Observation::rates)
        .isEqualTo(Map.of("log", new Rates(14, 7, 0, 0)));
  }

  @Test
  void countersThatBeganAgainGiveNoRates() {
    Snapshot first = at(10, "a", Map.of("log", new Counters(9, 9, 9, 9)));

    assertThat(Rates.between(Shop.SCHEMA, first, at(20, "b", first.tables()))).isEmpty();
    assertThat(
            Rates.between(Shop.SCHEMA, first, at(20, "a", Map.of("log", new Counters(1, 9, 9, 9)))))
        .isEmpty();
    assertThat(Rates.between(Shop.SCHEMA, first, at(10, "a", first.tables()))).isEmpty();
  }
}
