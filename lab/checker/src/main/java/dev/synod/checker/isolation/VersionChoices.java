package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.IntList;
import java.util.Arrays;

/**
 * Compares an order of events with the reads. The order in which the writers of a key commit is an
 * order of its versions, also where reads leave that open. This finds the versions for which it
 * contradicts the reads, and adds an order of them to the dependencies.
 */
record VersionChoices(
    EventModel model, ChainWriters writers, UnorderedKeys keys, BudgetMeter meter) {

  /**
   * Pairs of places: successive writers of a key, of which the second commits before all have read
   * what the first wrote, or took its snapshot too early to see it. If there are none, the order of
   * events explains all reads.
   */
  int[] unexplained(int[] order) {
    int[] positions = new int[order.length];
    for (int i = 0; i < order.length; i++) {
      positions[order[i]] = i;
    }
    IntList pairs = new IntList();
    for (int place = 0; place < keys.places(); ) {
      int key = keys.key(place);
      int end = writers.end(key);
      if (keys.isOpen(key)) {
        int[] versions = versions(positions, place, end);
        for (int i = 1; i < versions.length; i++) {
          if (!follows(positions, versions[i - 1], versions[i])) {
            pairs.add(versions[i - 1]);
            pairs.add(versions[i]);
          }
        }
      }
      place = end;
    }
    return pairs.toArray();
  }

  /** The places of a key in the order in which their writers commit. */
  private int[] versions(int[] positions, int first, int end) {
    long[] commits = new long[end - first];
    for (int place = first; place < end; place++) {
      meter.step();
      commits[place - first] =
          (long) positions[model.commit(writers.writer(place))] << Integer.SIZE | place;
    }
    return Arrays.stream(commits).sorted().mapToInt(commit -> (int) commit).toArray();
  }

  private boolean follows(int[] positions, int earlier, int later) {
    int first = writers.writer(earlier);
    int second = writers.writer(later);
    boolean explained =
        model == EventModel.SERIAL
            || positions[model.commit(first)] < positions[model.overwriting(second)];
    for (int i = keys.firstReader(earlier); explained && i < keys.endReader(earlier); i++) {
      int reader = keys.reader(i);
      explained =
          reader == second || positions[model.begin(reader)] < positions[model.commit(second)];
    }
    return explained;
  }

  /** Adds the dependencies of one order of two writers. */
  void choose(int earlier, int later, DependencyList edges) {
    int second = writers.writer(later);
    edges.add(writers.writer(earlier), second, DependencyKind.FORCED);
    for (int i = keys.firstReader(earlier); i < keys.endReader(earlier); i++) {
      if (keys.reader(i) != second) {
        edges.add(keys.reader(i), second, DependencyKind.FORCED_RW);
      }
    }
  }
}
