package dev.synod.patterns.queue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A poll, together with what decides which tasks it claims.
 *
 * @param served for each priority, the lane that this worker served last. The claim continues with
 *     the next tenant of that priority.
 * @param rateLimit applies to all polls of the queue that pass a limit
 */
public record Dispatch(Poll poll, List<Lane> served, Optional<RateLimit> rateLimit) {
  public Dispatch {
    served = List.copyOf(served);
  }

  /** Returns the dispatch of a worker that has served no lane and has no rate limit. */
  public static Dispatch of(Poll poll) {
    return new Dispatch(poll, List.of(), Optional.empty());
  }

  /** Returns the value of {@link #served} for the dispatch that follows this one. */
  public List<Lane> servedAfter(Result result) {
    Map<Integer, Lane> latest = new TreeMap<>();
    served.forEach(lane -> latest.put(lane.priority(), lane));
    result.lanes().forEach(lane -> latest.put(lane.priority(), lane));
    return List.copyOf(latest.values());
  }

  /**
   * The store's response.
   *
   * @param response has the claimed tasks in the order in which their lanes were served
   * @param lanes the lane of each claimed task
   * @param paused whether the poll asked for tasks, and the queue was paused
   */
  public record Result(Poll.Response response, List<Lane> lanes, boolean paused) {
    public Result {
      lanes = List.copyOf(lanes);
    }

    /** Returns the result of a store that has neither lanes nor pauses. */
    public static Result of(Poll.Response response) {
      List<Lane> lanes = Collections.nCopies(response.claimed().size(), Lane.DEFAULT);
      return new Result(response, lanes, false);
    }
  }
}
