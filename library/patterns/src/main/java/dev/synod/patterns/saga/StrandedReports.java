package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The latest count of stranded sagas for each saga name, for operators and producers, which do not
 * know the deployed definitions. The entry {@code stranded/NAME} exists only while sagas are
 * stranded. It is advisory: no saga runs or stops because of it.
 *
 * <p>An instance serves one listing, and reads each report at most once.
 */
final class StrandedReports {

  private static final String PREFIX = "stranded/";
  private static final Duration VALIDITY = Duration.ofDays(7);
  private static final ResultCodec<Report> CODEC = ResultCodec.of(Report.class);

  private final Leases leases;
  private final Map<String, List<StrandedSagas>> read = new TreeMap<>();

  private record Report(List<StrandedSagas> groups) {
    Report {
      groups = List.copyOf(groups);
    }
  }

  StrandedReports(Leases leases) {
    this.leases = leases;
  }

  List<StrandedSagas> of(String saga) {
    return read.computeIfAbsent(
        saga,
        name -> leases.store().read(PREFIX + name).map(StrandedReports::groups).orElse(List.of()));
  }

  List<StrandedSagas> all() {
    List<StrandedSagas> all = new ArrayList<>();
    int most = leases.store().capabilities().limits().rows();
    SagaCases.keyScan(leases).select(PREFIX, "", most, entry -> all.addAll(groups(entry)));
    return all;
  }

  private static List<StrandedSagas> groups(Entry entry) {
    try {
      return entry.held() ? CODEC.decode(entry.value(), CODEC.version()).groups() : List.of();
    } catch (IllegalArgumentException unreadable) {
      return List.of(); // The next count replaces it.
    }
  }

  /** Replaces a report. If another process writes at the same time, its count is as recent. */
  void publish(String saga, List<StrandedSagas> groups) {
    Optional<Entry> entry = leases.store().read(PREFIX + saga);
    Limits limits = leases.store().capabilities().limits();
    Duration lease = Collections.min(List.of(VALIDITY, limits.greatestLease()));
    Optional<Entry> valid = entry.filter(Entry::held);
    boolean current =
        valid
            .map(old ->
                groups(old).equals(groups) && old.leaseLeft().compareTo(lease.dividedBy(2)) > 0)
            .orElse(groups.isEmpty());
    if (!current) {
      Mutation change =
          groups.isEmpty()
              ? new Mutation.Release()
              : new Mutation.Put(CODEC.encode(new Report(groups)), lease, Duration.ZERO);
      Guard guard = new Guard.Revision(entry.map(Entry::revision).orElse(0L));
      leases.store().apply(new Operation(PREFIX + saga, leases.nonce(), guard, change));
    }
  }

  /** Returns the state of a saga, such as what it waits for, with the report that concerns it. */
  String describe(String key, String steps, String state) {
    String described = state;
    for (StrandedSagas group : of(SagaAddress.of(key).name())) {
      boolean sameSteps = group.steps().equals(steps);
      if (group.keys().contains(key) || (sameSteps && group.definitionMissing())) {
        return stranded(state, "an instance reports: " + group.reason());
      }
      boolean hasMore = group.stillCounting() || group.count() > group.keys().size();
      if ((sameSteps || group.steps().isEmpty()) && hasMore) {
        described = "possibly " + stranded(state, group.describe());
      }
    }
    return described;
  }

  static String stranded(String state, String reason) {
    return "stranded while %s; %s".formatted(state, reason);
  }
}
