package dev.synod.protocols.primary;

import java.util.List;

/**
 * The epochs of a log's entries, like PostgreSQL's timeline history file.
 *
 * @param starts the first entry of each epoch that the log remembers
 * @param last the index of the last entry
 */
record TimelineHistory(List<Start> starts, long last) {

  /** Both logs remember no common entry. */
  static final long NO_FORK = -1;

  /** An epoch's first entry. */
  record Start(long index, long epoch) {}

  TimelineHistory {
    starts = List.copyOf(starts);
  }

  /**
   * The last common entry of two logs. Logs with an entry of the same epoch at the same index are
   * equal up to there, so comparing the starts of epochs is enough.
   */
  long forkFrom(TimelineHistory other) {
    int mine = starts.size() - 1;
    int theirs = other.starts.size() - 1;
    long index = Math.min(last, other.last);
    while (mine >= 0 && theirs >= 0) {
      Start own = starts.get(mine);
      Start foreign = other.starts.get(theirs);
      if (own.index > index) {
        mine--;
      } else if (foreign.index > index) {
        theirs--;
      } else if (own.epoch == foreign.epoch) {
        return index;
      } else {
        index = (own.epoch > foreign.epoch ? own.index : foreign.index) - 1;
      }
    }
    return NO_FORK;
  }
}
