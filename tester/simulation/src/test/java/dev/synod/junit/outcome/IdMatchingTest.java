package dev.synod.junit.outcome;

import static dev.synod.junit.outcome.Sketch.compare;
import static dev.synod.junit.outcome.Sketch.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class IdMatchingTest {

  private static final String ORDERS = "orders(id*, customer, quantity)";
  private static final String USERS = "users(id*, name)";

  /** Ann and Bob each have an order, and an old user has the ID 1. */
  private static Sketch orders(int ann, int bob) {
    return run().kept(USERS, 1, "old").has(ORDERS, ann, "ann", 1).has(ORDERS, bob, "bob", 2);
  }

  @Test
  void anIdIsRenamedEverywhereAlsoAfterAGapOrFromAnotherPool() {
    BiFunction<Integer, Integer, Sketch> shop =
        (ann, bob) ->
            orders(ann, bob)
                .has("line(id*, parent>orders)", bob, ann)
                .has("payment(order_id, amount)", bob, 2)
                .has("outbox(id*, aggregate_id, payload)", 1, "" + ann, "{\"orderId\":" + ann + "}")
                .has("orders_seq(next_val)", ann + 50)
                .has("event_publication(serialized_event, completion_attempts)", "{}", ann + 7)
                .replied(
                    "a",
                    Reply.of(201, Map.of("Location", "/orders/" + ann), "{\"id\":" + ann + "}"))
                .replied("b", bob)
                .json("c", "{'code': 0, 'data': %s, 'byId': {'%s': 5}}", ann, bob)
                .posted("http://stock/orders/" + bob + "?orderId=" + bob)
                .mailed("Order #" + ann + " (ORD%05d) has 1 item".formatted(ann));
    for (List<Integer> ids : List.of(List.of(2, 1), List.of(1, 3), List.of(52, 1))) {
      assertThat(compare(shop.apply(ids.get(0), ids.get(1)), shop.apply(1, 2))).isEmpty();
    }
  }

  @Test
  void aQuantityIsNotRenamedAlongWithAnEqualId() {
    Sketch observed = run().has(ORDERS, 2, "ann", 2).json("a", "{'id': 2, 'left': 2}");
    Sketch serial = run().has(ORDERS, 1, "ann", 1).json("a", "{'id': 1, 'left': 1}");
    assertThat(compare(observed, serial))
        .containsExactly(
            "orders id=2: quantity is 2, but 1 in the serial order",
            "response of a: body.left is 2, but 1 in the serial order");
  }

  @Test
  void digitsOfANameAreNotRenamed() {
    assertThat(compare(run().has(ORDERS, 2, "user2", 1), run().has(ORDERS, 1, "user1", 1)))
        .hasSize(1);
  }

  @Test
  void aChildOfTheWrongParentDiffersAlsoWithoutADeclaredKey() {
    for (String line : List.of("line(id*, parent>orders)", "line(id*, order_id)")) {
      assertThat(compare(orders(2, 1).has(line, 1, 1), orders(1, 2).has(line, 1, 1))).hasSize(1);
    }
  }

  @Test
  void anOldIdIsAConstant() {
    String seat = "seat(id*, user_id)";
    IntFunction<Sketch> taken =
        user -> run().kept(USERS, 1, "x").kept(USERS, 2, "x").had(seat, 1, null).has(seat, 1, user);
    assertThat(compare(taken.apply(1), taken.apply(2)))
        .containsExactly("seat id=1: user_id is 1, but 2 in the serial order");
  }

  @Test
  void theIdOfAnOldRowIsNotTakenForThatOfANewRowOfAnotherTable() {
    String user = "{'id': 1, 'name': 'old', 'owner': {'id': 1}}";
    assertThat(compare(orders(2, 1).json("a", user), orders(1, 2).json("a", user))).isEmpty();
  }

  @Test
  void aNumberThatIsIssuedTwiceDiffers() {
    for (String invoice :
        List.of("invoice(id*, number)", "invoice(id*, number+)", "page(id*, version)")) {
      assertThat(
              compare(
                  run().has(invoice, 1, 7).has(invoice, 2, 7),
                  run().has(invoice, 1, 7).has(invoice, 2, 8)))
          .hasSize(1);
    }
  }

  @Test
  void onlyANumberFromASequenceMayHaveGaps() {
    assertThat(compare(run().has("t(id*, number+)", 1, 9), run().has("t(id*, number+)", 1, 8)))
        .isEmpty();
    assertThat(compare(run().has("t(id*, number)", 1, 9), run().has("t(id*, number)", 1, 8)))
        .hasSize(1);
  }

  @Test
  void aResponseWithAnIdThatNoRowHasDiffers() {
    String order = "{'id': 1, 'customer': 'ann', 'quantity': 1}";
    assertThat(compare(orders(3, 2).json("a", order), orders(1, 2).json("a", order)))
        .containsExactly(
            "response of a: body.id is 1, but another generated value in the serial order");
    assertThat(
            compare(
                run().has(ORDERS, 2, "ann", 1).json("a", "{'id': 1}"),
                run().has(ORDERS, 1, "ann", 1).json("a", "{'id': 1}")))
        .hasSize(1);
  }

  @Test
  void twoRequestsThatGetTheSameIdDifferEvenIfTheirRowsAreAlike() {
    List<BiFunction<Sketch, Integer, Sketch>> ways =
        List.of(
            (sketch, id) -> sketch.replied("a", 1).replied("b", id),
            (sketch, id) -> sketch.json("a", "{'id': 1}").json("b", "{'id': %s}", id),
            (sketch, id) -> sketch.posted("/orders/1").posted("/orders/" + id),
            (sketch, id) -> sketch.mailed("Order 1 is paid").mailed("Order " + id + " is paid"));
    for (BiFunction<Sketch, Integer, Sketch> way : ways) {
      assertThat(compare(way.apply(twins(2), 1), way.apply(twins(2), 2)))
          .as("way %s", ways.indexOf(way))
          .isNotEmpty()
          .noneMatch(line -> line.startsWith("orders") || line.contains("undecided"));
    }
  }

  private static Sketch twins(int count) {
    Sketch sketch = run().kept(USERS, 1, "old");
    for (int id = 1; id <= count; id++) {
      sketch.has(ORDERS, id, "ann", 1);
    }
    return sketch;
  }

  @Test
  void theIdsOfAnEmptiedOutboxAreRenamedInItsMessages() {
    IntFunction<Sketch> sent = id -> run("outbox_event(id*)").json("a", "{'eventId': %s}", id);
    assertThat(compare(sent.apply(2), sent.apply(1))).isEmpty();
  }

  /**
   * Rings of rows look alike row by row, so only a search tells two small rings from a large one.
   */
  private static Sketch rings(int offset, int... sizes) {
    Sketch sketch = run();
    int first = 1;
    for (int size : sizes) {
      for (int index = 0; index < size; index++) {
        sketch.has("node(id*, next>node)", first + index, first + (index + offset) % size);
      }
      first += size;
    }
    return sketch;
  }

  @Test
  @Large
  void theSearchBacktracksAndSaysWhenItGivesUp() {
    assertThat(compare(rings(2, 5, 3), rings(1, 3, 5))).isEmpty();
    assertThat(compare(rings(1, 3, 3), rings(1, 6)))
        .isNotEmpty()
        .noneMatch(line -> line.contains("undecided"));
    assertThat(compare(rings(1, 3, 3, 3, 3, 3, 3, 3, 3, 3), rings(1, 3, 3, 3, 3, 3, 3, 3, 6)))
        .containsExactly(
            "node: undecided, because there are too many ways to match the generated values");
  }

  @Test
  void oneWrongRowAmongManyEqualOnesIsFound() {
    assertThat(
            compare(twins(300).has(ORDERS, 301, "ann", 1), twins(300).has(ORDERS, 301, "ann", 2)))
        .containsExactly("orders id=301: quantity is 1, but 2 in the serial order");
    assertThat(compare(twins(3), twins(2)))
        .containsExactly("orders id=3: only in this run (customer='ann', quantity=1)");
  }

  @Test
  void aLargeNewIdIsRenamedInAColumnOfAnyName() {
    Sketch serial = orders(1_050_000, 1_050_001).has("desk(id*, latest)", 1, 1_050_001);
    assertThat(compare(orders(1_050_001, 1_050_000).has("desk(id*, latest)", 1, 1_050_000), serial))
        .isEmpty();
    assertThat(compare(orders(1_050_001, 1_050_000).has("desk(id*, latest)", 1, 7), serial))
        .hasSize(1);
  }
}
