package dev.synod.patterns.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.store.Bytes;
import dev.synod.testing.Large;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VersionedDataTest {

  private record Old(int id) {}

  private record New(int id, int discount) {}

  private record OldPair(@Nullable Old left, @Nullable Old right) {}

  private record NewPair(@Nullable New left, @Nullable New right) {}

  private record OldLists(List<Old> open, List<Old> done) {}

  private record NewLists(List<New> open, List<New> done) {}

  private static final New A = new New(1, 10);
  private static final New B = new New(2, 20);

  /** Returns what the writer of a value reads after another version has changed it. */
  @SuppressWarnings("unchecked") // A value has the class of its type.
  private static <N extends Record, O extends Record> N after(
      N written, Class<O> other, UnaryOperator<O> change) {
    ResultCodec<N> writer = ResultCodec.of((Class<N>) written.getClass());
    ResultCodec<O> reader = ResultCodec.of(other);
    Bytes stored = VersionedData.encode(writer, written);
    O result = change.apply(reader.decode(stored, 1));
    Bytes updated = new VersionedData<>(reader, stored, 1).replacedBy(result);
    assertThat(reader.decode(updated, 1)).isEqualTo(result);
    return writer.decode(updated, 1);
  }

  private static <O extends Record> void assertRejected(
      Record written, Class<O> other, UnaryOperator<O> change) {
    assertThatThrownBy(() -> after(written, other, change))
        .isInstanceOf(VersionMismatchException.class);
  }

  @Test
  void aNestedRecordKeepsItsUnknownComponentsWhenItIsMoved() {
    assertThat(after(new NewPair(A, null), OldPair.class, p -> new OldPair(null, p.left())))
        .isEqualTo(new NewPair(null, A));
  }

  @Test
  void aChangeThatCouldBeAnEditOrAMoveIsRejected() {
    assertRejected(new NewPair(A, B), OldPair.class, p -> new OldPair(p.right(), p.left()));
    assertRejected(new NewPair(A, null), OldPair.class, p -> new OldPair(new Old(3), p.left()));
    assertRejected(new NewPair(A, null), OldPair.class, p -> new OldPair(null, new Old(3)));
  }

  @Test
  void theValuesOfAMapAreMatchedByKey() {
    record OldLine(int id, int count) {}
    record NewLine(int id, int count, int discount) {}
    record OldMap(Map<String, OldLine> lines) {}
    record NewMap(Map<String, NewLine> lines) {}
    NewMap stored = new NewMap(Map.of("a", new NewLine(1, 1, 10)));
    OldMap changed = new OldMap(Map.of("a", new OldLine(1, 3), "b", new OldLine(2, 1)));
    assertThat(after(stored, OldMap.class, map -> changed).lines())
        .isEqualTo(Map.of("a", new NewLine(1, 3, 10), "b", new NewLine(2, 1, 0)));
  }

  @Test
  void anotherAddressDoesNotInheritThePostcode() {
    record Brief(String street, String city, boolean checked) {}
    record Full(String street, String city, boolean checked, String postcode) {}
    record OldOrder(Brief to) {}
    record NewOrder(Full to) {}
    NewOrder stored = new NewOrder(new Full("High St", "Bath", false, "BA1"));
    assertThat(after(stored, OldOrder.class, o -> new OldOrder(new Brief("High St", "Bath", true))))
        .isEqualTo(new NewOrder(new Full("High St", "Bath", true, "BA1")));
    assertRejected(stored, OldOrder.class, o -> new OldOrder(new Brief("Mill Rd", "York", false)));
    assertRejected(new NewPair(A, B), OldPair.class, p -> new OldPair(new Old(3), p.right()));
  }

  @Test
  void dataOfAnEarlierReleaseLosesAComponentOnlyWhereItCannotBeKeptAndIsProtectedAfterward() {
    ResultCodec<NewLists> wide = ResultCodec.of(NewLists.class);
    ResultCodec<OldLists> narrow = ResultCodec.of(OldLists.class);
    NewLists full = new NewLists(List.of(A), List.of());
    OldLists moved = new OldLists(List.of(), List.of(new Old(1)));
    OldLists replaced = new OldLists(List.of(), List.of(new Old(3)));

    Bytes first = new VersionedData<>(narrow, wide.encode(full), 1).replacedBy(moved);
    assertThat(wide.decode(first, 1).done()).containsExactly(A);
    Bytes second = new VersionedData<>(narrow, first, 1).replacedBy(replaced);
    assertThat(wide.decode(second, 1).done()).containsExactly(new New(3, 0));
    Bytes third = new VersionedData<>(wide, second, 1).replacedBy(full);
    assertThatThrownBy(() -> new VersionedData<>(narrow, third, 1).replacedBy(replaced))
        .isInstanceOf(VersionMismatchException.class);
  }

  @Test
  void elementsThatDifferOnlyInUnknownComponentsAreNotConfused() {
    NewLists twins = new NewLists(List.of(A, new New(1, 99)), List.of());
    assertThat(
            after(twins, OldLists.class, l -> new OldLists(l.open(), List.of(new Old(5)))).open())
        .isEqualTo(twins.open());
    for (int count : new int[] {1, 3}) {
      List<Old> open = Collections.nCopies(count, new Old(1));
      assertRejected(twins, OldLists.class, lists -> new OldLists(open, List.of()));
    }
  }

  /** Reorders the elements, moves some, and then deletes or adds one. */
  private static <E> List<List<E>> rearranged(List<E> elements, E added, int seed) {
    Random random = new Random(seed);
    List<E> all = new ArrayList<>(elements);
    Collections.shuffle(all, random);
    if (random.nextBoolean()) {
      all.removeFirst();
    } else {
      all.add(random.nextInt(all.size()), added);
    }
    int split = random.nextInt(all.size() + 1);
    return List.of(all.subList(0, split), all.subList(split, all.size()));
  }

  @Test
  @Large
  void rearrangingListsGivesTheSameResultAsInTheNewVersion() {
    List<New> lines = List.of(A, B, new New(3, 0), new New(4, 40));
    List<Old> views = lines.stream().map(line -> new Old(line.id())).toList();
    for (int seed = 0; seed < 100; seed++) {
      List<List<New>> expected = rearranged(lines, new New(5, 0), seed);
      List<List<Old>> result = rearranged(views, new Old(5), seed);
      OldLists changed = new OldLists(result.get(0), result.get(1));
      assertThat(after(new NewLists(lines, List.of()), OldLists.class, lists -> changed))
          .as("seed %d", seed)
          .isEqualTo(new NewLists(expected.get(0), expected.get(1)));
    }
  }

  @Test
  void aValueOfAChangedTypeIsNotConvertedUnlessItIsAssigned() {
    record Before(int step, int limit, double cents, BigDecimal code, Set<String> tags) {}
    record Now(int step, @Nullable Integer limit, long cents, String code, List<String> tags) {}
    Now stored = new Now(1, null, Long.MAX_VALUE - 1, "007", List.of("a", "a"));
    assertThat(after(stored, Before.class, b -> new Before(2, b.limit, b.cents, b.code, b.tags)))
        .isEqualTo(new Now(2, null, stored.cents, "007", stored.tags));
    assertRejected(stored, Before.class, b -> new Before(2, 0, 0, b.code, Set.of("a", "b")));
  }

  @Test
  void aValueThatTheOldTypeCannotHoldIsAMismatch() {
    record Wide(long id) {}
    record Texts(List<String> ids) {}
    record Numbers(List<Long> ids) {}
    assertRejected(new Wide(1L << 40), Old.class, old -> old);
    assertRejected(new Texts(List.of("a")), Numbers.class, numbers -> numbers);
  }

  @Test
  void aComponentThatIsDeclaredRemovedIsDiscarded() {
    @RemovedComponents("discount")
    record Plain(int id) {}
    record PlainLists(List<Plain> open, List<Plain> done) {}
    NewLists stored = new NewLists(List.of(A), List.of(B));
    assertThat(after(stored, PlainLists.class, l -> new PlainLists(List.of(new Plain(3)), l.done)))
        .isEqualTo(new NewLists(List.of(new New(3, 0)), List.of(new New(2, 0))));
  }
}
