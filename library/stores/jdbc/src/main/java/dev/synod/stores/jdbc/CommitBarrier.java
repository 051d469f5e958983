package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Poll;
import dev.synod.stores.jdbc.Dialect.Action;
import java.util.List;
import java.util.function.Predicate;

/**
 * Makes a task store's response as durable as a change.
 *
 * <p>A database can show a commit to other sessions before its log is on disk or on a synchronous
 * replica. A call that changes a row is safe, because its own commit comes later in that log. A
 * call that changes nothing, such as a retry, would report what a crash can still undo. After such
 * a call, the barrier writes to the log, so that the transaction's commit has to wait as well.
 *
 * @param write logs a change that leaves no row and blocks no other transaction; does nothing in a
 *     session that is not allowed to write
 */
@Internal
public record CommitBarrier(Action<?> write) {

  /** For a client that must not write, or a server that shows only durable commits. */
  public static final CommitBarrier NONE = new CommitBarrier(connection -> true);

  /** Guards a call that returns whether it has changed a task. */
  public Action<Boolean> change(Action<Boolean> call) {
    return after(call, changed -> !changed);
  }

  /** Guards additions. If the last one has added its task, its commit covers the duplicates. */
  public Action<List<Boolean>> additions(Action<List<Boolean>> call) {
    return after(call, added -> !added.isEmpty() && !added.getLast());
  }

  /** Guards a poll, which reports a repeated settlement as lost. */
  public Action<Poll.Response> poll(Action<Poll.Response> call) {
    return after(call, CommitBarrier::mayHaveWrittenNothing);
  }

  /** Guards a dispatch in the same way as a poll. */
  public Action<Dispatch.Result> dispatch(Action<Dispatch.Result> call) {
    return after(call, result -> mayHaveWrittenNothing(result.response()));
  }

  private static boolean mayHaveWrittenNothing(Poll.Response response) {
    return !response.lost().isEmpty() && response.claimed().isEmpty();
  }

  /** Guards a call for the results that may rest on another transaction's commit. */
  public <T> Action<T> after(Action<T> call, Predicate<? super T> isNeeded) {
    return connection -> {
      T result = call.run(connection);
      if (isNeeded.test(result)) {
        write.run(connection);
      }
      return result;
    };
  }
}
