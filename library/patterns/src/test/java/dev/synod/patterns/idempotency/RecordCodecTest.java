package dev.synod.patterns.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.store.Bytes;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records in the versions that an application has one after the other, and those refused. */
class RecordCodecTest {

  private enum Colour {
    RED,
    GREEN
  }

  private record Hat(String name, int cents) {}

  private record Order(String item, int cents, Colour colour, List<Hat> hats) {}

  /** Another order, a wider number, one less, and one more of each kind. */
  private record LaterOrder(
      long cents,
      @Nullable String street,
      List<LaterHat> hats,
      String item,
      boolean paid,
      int parcels,
      long weight,
      double discount,
      @Nullable Integer floor,
      @Nullable Hat gift,
      @Nullable List<String> notes) {}

  private record LaterHat(@Nullable Colour colour, String name) {}

  private record Painted(Colour item) {}

  private record Priced(String cents) {}

  private record Positive(int cents) {
    Positive {
      if (cents > 0) {
        throw new IllegalStateException("no such price any more");
      }
    }
  }

  private static final Order STORED = new Order("hat", 2_000, Colour.RED, List.of(new Hat("a", 7)));
  private static final Bytes BYTES = ResultCodec.of(Order.class).encode(STORED);

  private static <R extends Record> R read(Class<R> type) {
    return ResultCodec.of(type).decode(BYTES, 1);
  }

  @Test
  void aLaterVersionMayHaveMoreAndFewerComponentsInAnotherOrder() {
    assertThat(read(LaterOrder.class))
        .isEqualTo(
            new LaterOrder(
                2_000,
                null,
                List.of(new LaterHat(null, "a")),
                "hat",
                false,
                0,
                0,
                0,
                null,
                null,
                null));
  }

  @Test
  void whatDoesNotFitTheLaterVersionIsRefusedWithTheReason() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(Painted.class))
        .isInstanceOf(VersionMismatchException.class)
        .withMessageNotContaining("corrupt")
        .withMessageContaining("'hat' is not a known constant of Colour");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(Priced.class))
        .withMessageContaining("the value of Priced.");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(Positive.class))
        .withMessageContaining("no such price any more");
  }

  private record Cart(
      UUID id,
      Map<UUID, Hat> lines,
      Set<Colour> colours,
      OffsetDateTime placed,
      LocalDateTime due,
      Map<String, List<ZonedDateTime>> slots) {}

  @Test
  void identifiersTimesSetsAndMapsAreReadAsWritten() {
    UUID id = new UUID(1, 2);
    Cart cart =
        new Cart(
            id,
            Map.of(id, new Hat("a", 7)),
            Set.of(Colour.RED, Colour.GREEN),
            OffsetDateTime.parse("2026-03-01T10:00+05:30"),
            LocalDateTime.parse("2026-03-02T00:00"),
            Map.of("late", List.of(ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"))));
    ResultCodec<Cart> codec = ResultCodec.of(Cart.class);

    assertThat(codec.decode(codec.encode(cart), 1)).isEqualTo(cart);
  }

  private record RenamedNumber(long amount, String item, @Nullable String street) {}

  private record RenamedInPlace(String article, int cents, @Nullable String street) {}

  private record RenamedAndMoved(int cents, Colour colour, List<Hat> hats, String article) {}

  private record RenamedDeep(List<PricedHat> hats) {}

  private record PricedHat(String name, int price) {}

  @ParameterizedTest
  @ValueSource(
      classes = {
        RenamedNumber.class,
        RenamedInPlace.class,
        RenamedAndMoved.class,
        RenamedDeep.class
      })
  void anUndeclaredRenameFailsInsteadOfReadingADefault(Class<? extends Record> type) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(type))
        .withMessageContaining("@RenamedFrom");
  }

  private record Declared(@RenamedFrom({"price", "cents"}) long amount, String item) {}

  @RemovedComponents("cents")
  private record Replaced(String item, int parcels) {}

  @Test
  void aDeclaredRenameKeepsTheValueAndADeclaredRemovalDiscardsIt() {
    assertThat(read(Declared.class)).isEqualTo(new Declared(2_000, "hat"));
    assertThat(read(Replaced.class)).isEqualTo(new Replaced("hat", 0));
  }

  @Test
  void anotherVersionOfTheFormatIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ResultCodec.of(Order.class).decode(BYTES, 2))
        .withMessageContaining("has version 2, expected 1");
  }

  private record Loop(@Nullable Loop next) {}

  private record Tree(@Nullable Tree left, @Nullable Tree right) {}

  private record OfFloat(float value) {}

  private record OfArray(byte[] value) {}

  private record OfMap(Map<String, Object> value) {}

  private record OfOptional(Optional<String> value) {}

  private record OfObject(Object value) {}

  private record OfWildcard(List<? extends Number> value) {}

  private record OfVariable<T>(T value) {}

  private record OfGeneric(OfVariable<String> value) {}

  private record OfDeep(List<Hat> hats, List<List<OfFloat>> deep) {}

  private static final List<Class<? extends Record>> REFUSED =
      List.of(
          Loop.class,
          Tree.class,
          OfFloat.class,
          OfArray.class,
          OfMap.class,
          OfOptional.class,
          OfObject.class,
          OfWildcard.class,
          OfVariable.class,
          OfGeneric.class,
          OfDeep.class);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void whatCouldNotBeReadAgainIsRefusedBeforeAnythingIsStored(int index) {
    Class<? extends Record> type = REFUSED.get(index);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ResultCodec.of(type))
        .withMessageStartingWith(type.getSimpleName() + ".");
  }
}
