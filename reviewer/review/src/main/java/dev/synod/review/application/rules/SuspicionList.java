package dev.synod.review.application.rules;

import dev.synod.core.fault.FaultKind;
import dev.synod.engines.store.Location;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The suspicions of all services, in which each occurrence appears once and has its own ID. */
public final class SuspicionList {
  private static final Comparator<Location> SOURCE_ORDER =
      Comparator.comparing(Location::file).thenComparingInt(Location::line);

  /** One line can lead to several sends, each of which needs its own repair. */
  private record Place(FaultKind fault, String object, Location location, Location send) {}

  private record Group(FaultKind fault, String subject) {}

  private final Map<Place, Occurrence> occurrences = new LinkedHashMap<>();
  private final Map<Place, Group> groups = new HashMap<>();

  /**
   * Adds a suspicion, whose places may be in a module that several services share.
   *
   * @param prefix distinguishes the service from others
   */
  public void add(String prefix, Suspicion suspicion) {
    for (Occurrence each : suspicion.occurrences()) {
      Place place =
          new Place(
              each.fault(),
              each.object(),
              each.location(),
              each.fault() == FaultKind.DUAL_WRITE
                  ? each.callers().getFirst().locations().getLast()
                  : each.location());
      Occurrence known = occurrences.get(place);
      if (known == null || each.doubts().size() < known.doubts().size()) {
        groups.put(place, new Group(suspicion.fault(), prefix + suspicion.subject()));
      }
      occurrences.merge(
          place, each.renamed(prefix + each.cause(), each.method()), Occurrence::withCallersOf);
    }
  }

  /** Returns the suspicions without doubts first, and then the most harmful. */
  public List<Suspicion> ranked() {
    Map<String, Integer> counts = new HashMap<>();
    Map<Group, List<Occurrence>> members = new LinkedHashMap<>();
    occurrences.entrySet().stream()
        .sorted(
            Map.Entry.comparingByKey(
                Comparator.comparing(Place::location, SOURCE_ORDER)
                    .thenComparing(Place::send, SOURCE_ORDER)))
        .forEach(each -> {
          Occurrence one = each.getValue();
          int number = counts.merge(one.id(), 1, Integer::sum);
          members
              .computeIfAbsent(groups.get(each.getKey()), any -> new ArrayList<>())
              .add(number == 1 ? one : one.renamed(one.cause(), one.method() + "#" + number));
        });
    Comparator<Occurrence> rank =
        Comparator.comparing(Occurrence::fault).thenComparingInt(each -> each.doubts().size());
    return members.entrySet().stream()
        .map(each ->
            new Suspicion(
                each.getKey().fault,
                each.getKey().subject,
                each.getValue().stream().sorted(rank).toList()))
        .sorted(Comparator.comparing(Suspicion::hasLowRank).thenComparing(Suspicion::fault))
        .toList();
  }
}
