package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.core.evidence.SpaceTime.Arrow;
import dev.synod.core.evidence.SpaceTime.Fate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges messages that repeat the previous one on their link, such as heartbeats: their labels
 * differ in numbers only, and neither end had an event in between. Messages near the violation are
 * not merged.
 */
final class RepeatedMessages {

  /** The number of messages near the violation that are not merged. */
  private static final int NEAR = 60;

  /** The times of events by lane. */
  private final Map<Integer, List<Long>> events = new TreeMap<>();

  private final long focus;
  private final long near;

  private RepeatedMessages(SpaceTime run, long focus) {
    this.focus = focus;
    this.near =
        run.arrows().stream()
            .map(this::distance)
            .sorted()
            .skip(NEAR)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    for (SpaceTime.Mark mark : run.marks()) {
      events.computeIfAbsent(mark.lane(), lane -> new ArrayList<>()).add(mark.atNanos());
    }
  }

  /**
   * Merges the messages of a run.
   *
   * @param focus the time of the violation
   */
  static List<Message> fold(SpaceTime run, long focus) {
    RepeatedMessages folding = new RepeatedMessages(run, focus);
    List<Message> folded = new ArrayList<>();
    Map<List<Integer>, Integer> latest = new HashMap<>();
    for (Arrow arrow : run.arrows()) {
      List<Integer> link = List.of(arrow.fromLane(), arrow.toLane());
      Integer index = latest.get(link);
      if (index != null && folding.repeats(folded.get(index).arrow(), arrow)) {
        Message before = folded.get(index);
        folded.set(index, new Message(before.arrow(), before.times() + 1));
      } else {
        latest.put(link, folded.size());
        folded.add(new Message(arrow, 1));
      }
    }
    return folded;
  }

  private long distance(Arrow arrow) {
    return Math.abs(arrow.sentNanos() - focus);
  }

  private boolean repeats(Arrow before, Arrow after) {
    boolean alike =
        before.fate() == after.fate()
            && before.fate() != Fate.DUPLICATE
            && MessageLabel.withoutNumbers(before.label())
                .equals(MessageLabel.withoutNumbers(after.label()));
    return alike
        && distance(after) >= near
        && !happened(events.get(before.fromLane()), before, after)
        && !happened(events.get(before.toLane()), before, after);
  }

  private static boolean happened(@Nullable List<Long> events, Arrow before, Arrow after) {
    return events != null
        && events.stream().anyMatch(at -> at > before.sentNanos() && at <= after.sentNanos());
  }
}
