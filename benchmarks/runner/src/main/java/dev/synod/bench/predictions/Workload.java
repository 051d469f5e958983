package dev.synod.bench.predictions;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * A mixture of calls. The model may be fitted to the first six. The others are held out: a change
 * of the model because of one of them makes it a fitted one, and a new one must take its place.
 */
enum Workload {
  POINT_READS(false, Call.READ),
  ROW_WRITES(false, Call.UPDATE),
  SLOW_QUERY(false, Call.SLOW_QUERY),
  LARGE_READS(false, Call.LARGE_READ),
  BATCH_INSERTS(false, Call.BATCH_INSERT),
  HOT_ROW(false, Call.HOT_UPDATE),
  READS_AND_WRITES(true, Call.READ, Call.UPDATE, 0.2),
  READS_AND_REPORTS(true, Call.READ, Call.REPORT, 0.05),
  LARGE_INSERTS(true, Call.LARGE_INSERT),
  BATCH_READS(true, Call.BATCH_READ),
  ROW_INSERTS(true, Call.INSERT),
  READS_AND_BATCHES(true, Call.READ, Call.BATCH_INSERT, 0.1);

  final boolean heldOut;
  private final Call usual;
  private final Call other;
  private final double otherShare;

  Workload(boolean heldOut, Call only) {
    this(heldOut, only, only, 0);
  }

  Workload(boolean heldOut, Call usual, Call other, double otherShare) {
    this.heldOut = heldOut;
    this.usual = usual;
    this.other = other;
    this.otherShare = otherShare;
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  List<Call> calls() {
    return otherShare == 0 ? List.of(usual) : List.of(usual, other);
  }

  /** The share of all calls that are of this kind. */
  double share(Call call) {
    return call == usual ? 1 - otherShare : otherShare;
  }

  Call next(RandomGenerator random) {
    return random.nextDouble() < otherShare ? other : usual;
  }
}
