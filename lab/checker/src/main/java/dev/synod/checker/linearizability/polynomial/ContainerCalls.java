package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.columns.Groups;
import dev.synod.checker.columns.Indexes;
import dev.synod.core.history.Value;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls on a container, by the values that they put and take. Each value is put once and has a
 * number. A crashed put counts only if its value was taken.
 *
 * <p>The positions are narrowed: a put takes effect before the take of its value completes, and a
 * take after the put was invoked. A value is then certainly in the container in the gaps from
 * {@code putTo} to {@code takeFrom - 1}, if there are any, and in no others.
 *
 * <p>A value that was never taken gets a take after the end. This does not change the result,
 * because a container can always be emptied.
 */
final class ContainerCalls {

  static final int NONE = -1;

  final Intervals intervals;
  final int count;
  final Value[] values;
  final int[] put;
  final int[] take;
  final int[] putFrom;
  final int[] putTo;
  final int[] takeFrom;
  final int[] takeTo;

  /** The takes that found the container empty. */
  final int[] empties;

  private final int[] crashedTakes;

  /** One more than the last position. */
  final int end;

  private final int untaken;

  ContainerCalls(
      Intervals intervals,
      List<Value> values,
      int[] put,
      int[] take,
      int[] empties,
      int[] crashedTakes) {
    this.intervals = intervals;
    this.count = values.size();
    this.values = values.toArray(Value[]::new);
    this.put = put;
    this.take = take;
    this.empties = empties;
    this.crashedTakes = crashedTakes;
    this.putFrom = new int[count];
    this.putTo = new int[count];
    this.takeFrom = new int[count];
    this.takeTo = new int[count];
    int missing = 0;
    for (int value = 0; value < count; value++) {
      missing += take[value] == NONE ? 1 : 0;
    }
    this.untaken = missing;
    this.end = intervals.end + 2 * missing;
  }

  /** Whether crashed calls may have taken values. */
  boolean isAmbiguous() {
    return untaken > 0 && crashedTakes.length > 0;
  }

  /**
   * Sets the positions.
   *
   * @param lenient whether crashed takes may have taken all remaining values, from the first
   *     invocation of such a take on, even if there are fewer takes than values. A history that is
   *     not linearizable under this assumption is not linearizable at all.
   * @return a value that was taken before it was put, or {@link #NONE}
   */
  int place(boolean lenient) {
    int earliest = intervals.end;
    for (int call : lenient ? crashedTakes : new int[0]) {
      earliest = Math.min(earliest, intervals.from[call]);
    }
    int last = intervals.end;
    for (int value = 0; value < count; value++) {
      int from = intervals.from[put[value]];
      int to = intervals.to[put[value]];
      putFrom[value] = from;
      if (take[value] == NONE) {
        takeFrom[value] = lenient ? Math.max(earliest, from) : last;
        takeTo[value] = last + untaken;
        last++;
      } else {
        takeFrom[value] = Math.max(intervals.from[take[value]], from);
        takeTo[value] = intervals.to[take[value]];
      }
      putTo[value] = Math.min(to, takeTo[value]);
      if (takeTo[value] < from) {
        return value;
      }
    }
    return NONE;
  }

  /**
   * The calls on these values, one more call unless it is {@link #NONE}, and the crashed takes,
   * which may have taken the values.
   */
  Finding impossible(int call, int... core) {
    BitSet calls = new BitSet();
    for (int value : core) {
      calls.set(put[value]);
      if (take[value] != NONE) {
        calls.set(take[value]);
      }
    }
    if (call != NONE) {
      calls.set(call);
    }
    for (int crashed : crashedTakes) {
      calls.set(crashed);
    }
    return intervals.impossible(calls);
  }

  /** The numbers of the values, sorted by these positions. */
  int[] sortedBy(int[] positions) {
    return Groups.of(positions, end).items();
  }

  /** Whether there are gaps in which the value is certainly in the container. */
  boolean isCertain(int value) {
    return putTo[value] < takeFrom[value];
  }

  /** The gaps in which the container is certainly not empty. */
  CoveredGaps cover() {
    CoveredGaps cover = new CoveredGaps(end);
    for (int value = 0; value < count; value++) {
      if (isCertain(value)) {
        cover.add(putTo[value], takeFrom[value], value);
      }
    }
    return cover;
  }

  /**
   * For each take that found nothing, the first gap in which the container may be empty; a finding
   * if there is none.
   */
  @Nullable Finding placeEmpties(CoveredGaps cover, int[] gaps) {
    for (int i = 0; i < empties.length; i++) {
      int from = intervals.from[empties[i]];
      int to = intervals.to[empties[i]];
      gaps[i] = cover.firstOpen(from);
      if (gaps[i] >= to) {
        return impossible(empties[i], cover.chain(from, to));
      }
    }
    return null;
  }

  /** The same for a container that is empty in all gaps in which no value is certainly in it. */
  @Nullable Finding placeEmpties(int[] gaps) {
    return empties.length == 0 ? null : placeEmpties(cover(), gaps);
  }

  /** The numbers of the empties, sorted by their gaps. */
  int[] emptiesBy(int[] gaps) {
    return Indexes.sortedBy(empties.length, empty -> gaps[empty]);
  }
}
