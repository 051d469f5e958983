package dev.synod.rehearsal;

import java.util.Locale;
import java.util.Set;

/**
 * A failure that was rehearsed.
 *
 * @param kind what happened to the machines
 * @param fromNanos when it began
 * @param untilNanos when operations went on, or nobody waited for it any longer
 * @param wellNanos when machines were on again, reached the others, and were in step
 * @param waiting the classes of data whose operations did not go on, though they claim to
 * @param unwell the classes of data on engines that were not well afterwards
 */
record Episode(
    Failure failure,
    Kind kind,
    long fromNanos,
    long untilNanos,
    long wellNanos,
    Set<String> waiting,
    Set<String> unwell) {

  Episode {
    waiting = Set.copyOf(waiting);
    unwell = Set.copyOf(unwell);
  }

  /** What happens to machines. */
  enum Kind {
    /** All of their processes ended at once. */
    KILLED,
    /** They ran on, and nobody reached them. */
    CUT_OFF,
    /** All of their processes ended at once, and the machines started again. */
    RESTARTED;

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  @Override
  public String toString() {
    return failure + " " + kind.word();
  }
}
