package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.MortalStore;
import dev.synod.patterns.saga.Shop.Order;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A process dies at each of its writes, and within each participant; another takes over. */
class SagaCrashTest {

  private static final List<String> STEPS = List.of("stock", "card", "parcel", "letter");

  private final Shop shop = new Shop();

  private static Stream<Arguments> deaths() {
    return Stream.of(false, true)
        .flatMap(refused ->
            IntStream.rangeClosed(1, refused ? 6 : 5)
                .boxed()
                .flatMap(call ->
                    Stream.of(
                        Arguments.of(refused, call, false), Arguments.of(refused, call, true))));
  }

  /** Begin, four steps; or begin, two steps, turn back, two compensations. */
  @ParameterizedTest
  @MethodSource("deaths")
  void whoeverDiesAtAWriteLeavesASagaThatComesToAnEnd(
      boolean refused, int call, boolean takesEffect) {
    if (refused) {
      shop.hooks.put(
          "parcel",
          () -> {
            throw new StepRefusedException("no such street");
          });
    }
    shop.host.run(() -> {
      MortalStore mortal = new MortalStore(shop.memory, call, takesEffect);
      try {
        shop.sagas(mortal).run("17", Shop.HAT);
      } catch (MortalStore.Death death) {
        // As intended.
      }
      assertThat(mortal.isDead()).isTrue();
      endsWell(call > 1 || takesEffect);
    });
  }

  private static Stream<Arguments> places() {
    return Stream.of("stock", "card", "parcel", "letter", "-stock", "-card")
        .flatMap(step ->
            step.startsWith("-")
                ? Stream.of(Arguments.of(step))
                : Stream.of(Arguments.of(step), Arguments.of("after " + step)));
  }

  @ParameterizedTest
  @MethodSource("places")
  void whoeverDiesInAParticipantLeavesASagaThatComesToAnEnd(String place) {
    if (place.startsWith("-")) {
      shop.hooks.put(
          "after card",
          () -> {
            throw new IOException("timed out");
          });
    }
    MortalStore mortal = new MortalStore(shop.memory, Integer.MAX_VALUE, false);
    shop.hooks.put(
        place,
        () -> {
          shop.hooks.remove(place);
          mortal.die();
          throw new MortalStore.Death();
        });
    shop.host.run(() -> {
      assertThat(shop.sagas(mortal).run("17", Shop.HAT)).isInstanceOf(SagaOutcome.UnderWay.class);
      assertThat(shop.hooks).doesNotContainKey(place);
      endsWell(true);
    });
  }

  /** Completed with each effect once, or compensated in reverse order. */
  private void endsWell(boolean begun) throws InterruptedException {
    shop.sleepPastLease();
    shop.sagas().recover();
    Optional<SagaOutcome<Order>> outcome = shop.sagas().find("17");
    assertThat(outcome.isPresent()).isEqualTo(begun);
    if (outcome.isEmpty()) {
      assertThat(shop.effects).isEmpty();
    } else if (outcome.get() instanceof SagaOutcome.Completed) {
      assertThat(shop.effects).isEqualTo(STEPS);
    } else {
      assertThat(outcome.get()).isInstanceOf(SagaOutcome.Compensated.class);
      List<String> undone = new ArrayList<>();
      for (String effect : shop.effects) {
        if (!effect.startsWith("-")) {
          undone.add(effect);
        }
      }
      List<String> expected = new ArrayList<>(undone);
      Collections.reverse(undone);
      undone.forEach(effect -> expected.add("-" + effect));
      assertThat(shop.effects).isEqualTo(expected);
    }
  }
}
