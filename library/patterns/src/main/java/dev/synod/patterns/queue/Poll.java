package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A worker's request. It combines everything that the worker has to report with the claim for more
 * tasks, so that one commit serves many tasks.
 *
 * @param settlements the claims that have ended
 * @param renewals the claims whose leases to extend
 * @param lease the duration of new and renewed leases
 * @param limit the maximum number of tasks to claim, from 0 to {@link #MAX_TASKS}
 * @param from the {@link Response#position} of the previous response, or 0 to search the whole
 *     queue. A store may overlook tasks before this position, such as those of a transaction that
 *     committed late. In return, it need not read the index entries of finished tasks again.
 */
public record Poll(
    String queue,
    List<Settlement> settlements,
    List<TaskLease> renewals,
    Duration lease,
    int limit,
    long from) {
  /** The maximum number of tasks in one claim. */
  public static final int MAX_TASKS = 500;

  public Poll {
    settlements = List.copyOf(settlements);
    renewals = List.copyOf(renewals);
  }

  /**
   * The store's response.
   *
   * @param lost the settlements and renewals whose tokens were no longer valid
   * @param skipped the settlements that were not applied because an open transaction has locked the
   *     task. Their tokens are still valid, and the worker sends them again.
   * @param position where the next search can continue
   * @param nextDue the time until another poll can find work: zero if the search stopped early, and
   *     empty if the store knows of none
   */
  public record Response(
      List<ClaimedTask> claimed,
      List<TaskLease> lost,
      List<Settlement> skipped,
      long position,
      Optional<Duration> nextDue) {
    public Response {
      claimed = List.copyOf(claimed);
      lost = List.copyOf(lost);
      skipped = List.copyOf(skipped);
    }

    /** Creates the response of a store that has skipped no settlement. */
    public Response(
        List<ClaimedTask> claimed,
        List<TaskLease> lost,
        long position,
        Optional<Duration> nextDue) {
      this(claimed, lost, List.of(), position, nextDue);
    }
  }
}
