package dev.synod.patterns.saga;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts stranded sagas by cause. The result fits in one entry of any store. */
final class StrandedTally {

  private static final int MAX_CAUSES = 20;
  private static final int MAX_KEYS = 100;
  private static final Cause OTHER = new Cause("", false, "other causes");

  private final Map<Cause, Group> groups = new LinkedHashMap<>();

  // These budgets are in characters, each of which can take three bytes.
  private int roomForCauses = 9_000;
  private int roomForKeys = 6_000;

  /** See {@link StrandedSagas} for the components. */
  record Cause(String steps, boolean definitionMissing, String reason) {
    Cause {
      reason = Progress.cut(reason);
    }
  }

  private static final class Group {
    final List<String> keys = new ArrayList<>();
    long count;
    boolean unreported;
  }

  /**
   * Counts a saga.
   *
   * @param reported whether recovery or the queue's worker reports this saga anyway
   */
  void add(String key, Cause cause, boolean reported) {
    int size = cause.steps().length() + cause.reason().length();
    if (!groups.containsKey(cause) && groups.size() < MAX_CAUSES && size <= roomForCauses) {
      roomForCauses -= size;
      groups.put(cause, new Group());
    }
    Group group =
        groups.computeIfAbsent(groups.containsKey(cause) ? cause : OTHER, other -> new Group());
    group.count++;
    group.unreported |= !reported;
    if (group.keys.isEmpty() || (group.keys.size() < MAX_KEYS && key.length() <= roomForKeys)) {
      roomForKeys -= key.length();
      group.keys.add(key);
    }
  }

  /** Returns all groups, or only those with a saga that nothing else reports. */
  List<StrandedSagas> groups(String saga, boolean stillCounting, boolean onlyUnreported) {
    List<StrandedSagas> all = new ArrayList<>();
    groups.forEach((cause, group) -> {
      if (group.unreported || !onlyUnreported) {
        all.add(
            new StrandedSagas(
                saga,
                cause.steps(),
                cause.definitionMissing(),
                cause.reason(),
                group.count,
                stillCounting,
                group.keys));
      }
    });
    return List.copyOf(all);
  }
}
