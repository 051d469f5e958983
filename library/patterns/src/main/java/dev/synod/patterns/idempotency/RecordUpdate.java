package dev.synod.patterns.idempotency;

import dev.synod.patterns.idempotency.StoredValue.Element;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes that the application made to its view of a record to the stored record, so
 * that the parts outside its view survive.
 *
 * <p>Records have no identity. A nested record counts as the same if it has the same view, or the
 * same path of component names and map keys and only one of several values has changed. If these
 * rules disagree, or leave open which record a hidden value belongs to, the update fails. A guess
 * could move the discount of one order line to another.
 */
final class RecordUpdate {

  /** The stored records, by their views. */
  private final Map<StoredValue, Set<StoredValue>> originals = new LinkedHashMap<>();

  /** The stored records that the result has in another place. */
  private final Set<StoredValue> copied = new LinkedHashSet<>();

  private final List<StoredValue> edited = new ArrayList<>();
  private final List<StoredValue> dropped = new ArrayList<>();

  /** The types of the result's records that are new or changed. */
  private final Set<Type> written = new LinkedHashSet<>();

  private final Type root;

  private RecordUpdate(StoredValue stored) {
    root = stored.type();
    stored
        .records()
        .forEach(each ->
            originals.computeIfAbsent(each.view(), view -> new LinkedHashSet<>()).add(each));
  }

  /**
   * Returns the tree to store.
   *
   * @throws VersionMismatchException if a hidden value could be lost or misplaced
   */
  static @Nullable Object apply(StoredValue stored, StoredValue result) {
    RecordUpdate update = new RecordUpdate(stored);
    Object tree = update.merge(stored, stored.view(), result);
    update.edited.stream().filter(update.copied::contains).forEach(RecordUpdate::rejectIfHiding);
    // A record that is gone may have been changed rather than deleted.
    update.dropped.stream()
        .filter(gone -> !update.copied.contains(gone) && update.written.contains(gone.type()))
        .forEach(RecordUpdate::rejectIfHiding);
    return tree;
  }

  private @Nullable Object merge(StoredValue stored, StoredValue view, StoredValue result) {
    if (view.equals(result)) {
      return kept(stored, view);
    }
    if (stored.isRecord() && view.isRecord() && result.isRecord()) {
      return mergeRecord(stored, view, result);
    }
    if (stored.tree() instanceof List && result.tree() instanceof List) {
      return mergeElements(stored, result);
    }
    stored.records().forEach(dropped::add);
    return added(result);
  }

  private @Nullable Object mergeRecord(StoredValue stored, StoredValue view, StoredValue result) {
    Set<StoredValue> equal = originalsOf(result);
    if (!equal.isEmpty() && stored.hidden().isEmpty()) {
      return added(result);
    }
    if (!stored.type().equals(root) && !isEdit(view, result)) {
      stored.hiddenInComponents().ifPresent(RecordUpdate::reject);
    }
    Object merged =
        stored.with(part ->
            stored.has(part)
                ? merge(stored.get(part), view.get(part), result.get(part))
                : added(result.get(part)));
    if (equal.stream().anyMatch(other -> !merged.equals(kept(other)))) {
      rejectIfHiding(stored);
    }
    edited.add(stored);
    written.add(stored.type());
    return merged;
  }

  /** Anything else may be another record, such as an address that has another postcode. */
  private static boolean isEdit(StoredValue view, StoredValue result) {
    List<StoredValue> before = view.parts().toList();
    List<StoredValue> after = result.parts().toList();
    long same =
        IntStream.range(0, before.size()).filter(i -> before.get(i).equals(after.get(i))).count();
    return same > 0 && same == before.size() - 1;
  }

  private Object mergeElements(StoredValue stored, StoredValue result) {
    if (stored.duplicates().isPresent()) {
      rejectIfHiding(stored);
    }
    Map<StoredValue, Deque<Element>> unused = new LinkedHashMap<>();
    for (Element element : stored.elements()) {
      unused.computeIfAbsent(element.key().view(), view -> new ArrayDeque<>()).add(element);
    }
    Map<StoredValue, Set<StoredValue>> used = new LinkedHashMap<>();
    List<@Nullable Object> merged = new ArrayList<>();
    for (Element element : result.elements()) {
      Set<StoredValue> equal = used.computeIfAbsent(element.key(), view -> new LinkedHashSet<>());
      Element match = unused.getOrDefault(element.key(), new ArrayDeque<>()).poll();
      if (match == null) {
        equal.forEach(RecordUpdate::rejectIfHiding); // It may be a copy, or merely look like one.
        merged.add(element.map(this::added));
      } else {
        equal.add(match.key());
        merged.add(mergeElement(match, element));
      }
    }
    unused.forEach((view, rest) -> {
      rest.stream().flatMap(Element::parts).flatMap(StoredValue::records).forEach(dropped::add);
      Set<StoredValue> equal = used.get(view);
      if (equal != null && !rest.isEmpty()) {
        rest.forEach(gone -> equal.add(gone.key()));
        rejectIfDifferent(equal);
      }
    });
    return merged;
  }

  private @Nullable Object mergeElement(Element stored, Element result) {
    if (stored.value().isEmpty()) {
      return kept(stored.key());
    }
    StoredValue value = stored.value().get();
    return Arrays.<@Nullable Object>asList(
        kept(stored.key()), merge(value, value.view(), result.value().orElseThrow()));
  }

  /** Returns the tree of a value that is new in its place. It may contain stored records. */
  private @Nullable Object added(StoredValue result) {
    if (!result.isRecord()) {
      return result.mapElements(this::added);
    }
    Set<StoredValue> equal = originalsOf(result);
    if (equal.isEmpty()) {
      written.add(result.type());
      return result.with(part -> added(result.get(part)));
    }
    rejectIfDifferent(equal);
    StoredValue original = equal.iterator().next();
    original.records().forEach(copied::add);
    return kept(original);
  }

  private Set<StoredValue> originalsOf(StoredValue view) {
    return Objects.requireNonNullElseGet(originals.get(view), LinkedHashSet::new);
  }

  private static @Nullable Object kept(StoredValue stored) {
    return kept(stored, stored.view());
  }

  /** Returns an unchanged value, with its components added, renamed and removed as declared. */
  private static @Nullable Object kept(StoredValue stored, StoredValue view) {
    if (!stored.isRecord() || !view.isRecord()) {
      return stored.mapElements(RecordUpdate::kept);
    }
    return stored.with(
        part -> stored.has(part) ? kept(stored.get(part), view.get(part)) : view.get(part).tree());
  }

  private static void rejectIfDifferent(Set<StoredValue> candidates) {
    if (candidates.size() > 1) {
      candidates.forEach(RecordUpdate::rejectIfHiding);
    }
  }

  private static void rejectIfHiding(StoredValue stored) {
    stored.hidden().ifPresent(RecordUpdate::reject);
  }

  private static void reject(String what) {
    throw new VersionMismatchException("this change to the data could lose " + what);
  }
}
