package dev.synod.rehearsal;

import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Survival;
import dev.synod.design.architecture.Quantity;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.Pause;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.design.requirements.DataClass.Durability;
import dev.synod.rehearsal.Episode.Kind;
import dev.synod.rehearsal.workload.DataSet;
import dev.synod.rehearsal.workload.Recorded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How long the operations of each class waited in each failure. */
final class Pauses {

  private Pauses() {}

  static List<RehearsalResult.Failure> of(
      RehearsalPlan plan, List<EngineService> services, List<Episode> episodes) {
    List<RehearsalResult.Failure> failures = new ArrayList<>();
    for (Episode episode : episodes) {
      List<Pause> pauses = new ArrayList<>();
      for (EngineService service : services) {
        for (DataSet data : service.service().data()) {
          if (episode.kind() == Kind.RESTARTED
              || episode.failure().isOutlivedBy(plan.design(data))) {
            pauses.add(pause(plan, data, service.service().log(), episode));
          }
        }
      }
      failures.add(new RehearsalResult.Failure(episode.toString(), pauses));
    }
    return failures;
  }

  private static Pause pause(
      RehearsalPlan plan, DataSet data, List<Recorded> log, Episode episode) {
    Double allowed = allowed(plan, data, episode);
    Double predicted = predicted(plan.design(data), episode);
    if (episode.waiting().contains(data.id())) {
      return new Pause(data.id(), null, predicted, allowed, Verdict.VIOLATED);
    }
    double seconds =
        Math.max(longest(data, log, episode, true), longest(data, log, episode, false)) / 1e9;
    boolean late = allowed != null && seconds > allowed;
    return new Pause(
        data.id(),
        Math.round(seconds * 10) / 10.0,
        predicted,
        allowed,
        late ? Verdict.VIOLATED : Verdict.HOLDS);
  }

  /**
   * The longest time from a call, which need not have been answered, until an answer about the same
   * row: a failure may stop some partitions only.
   */
  private static long longest(DataSet data, List<Recorded> log, Episode episode, boolean reads) {
    Map<String, List<Recorded>> rows =
        log.stream()
            .filter(recorded -> recorded.statement().dataClass().equals(data.id()))
            .filter(recorded -> recorded.statement().reads() == reads)
            .filter(recorded -> !episode.failure().strikes(recorded.place()))
            .filter(recorded -> recorded.call().invoked() >= episode.fromNanos())
            .filter(recorded -> DataSet.isHot(recorded.call().operation().key()))
            .collect(Collectors.groupingBy(recorded -> recorded.call().operation().key()));
    long longest = 0;
    for (List<Recorded> row : rows.values()) {
      NavigableSet<Long> answers =
          row.stream()
              .filter(Recorded::isAnswered)
              .map(recorded -> recorded.call().completed())
              .collect(Collectors.toCollection(TreeSet::new));
      for (Recorded recorded : row) {
        long asked = recorded.call().invoked();
        Long answered = answers.ceiling(asked);
        if (asked < episode.untilNanos() && answered != null) {
          longest = Math.max(longest, answered - asked);
        }
      }
    }
    return longest;
  }

  private static @Nullable Double allowed(RehearsalPlan plan, DataSet data, Episode episode) {
    Durability durability = plan.durability(data);
    return durability == null ? null : episode.failure().limit(durability.rtoSeconds());
  }

  private static @Nullable Double predicted(ClassDesign design, Episode episode) {
    for (Survival survival : design.survives()) {
      if (survival.domain() == episode.failure().domain()) {
        return survival.pauseSeconds();
      }
    }
    Quantity failover = design.failover();
    return failover != null && episode.failure().losesLastWritesOf(design)
        ? failover.value() / 1_000
        : null;
  }
}
