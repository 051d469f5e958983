package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.TaskSurvey.Found;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The reads that a store provides for its {@link TaskSurvey}, within one transaction. */
@Internal
public interface SurveyRows {

  /** Returns the survey of a store. */
  static TaskSurvey survey(Source source) {
    return new Surveyor(source);
  }

  /** See {@link TaskStore#queues}. */
  List<String> queues() throws SQLException;

  /** See {@link TaskStore#statistics}. */
  QueueStatistics statistics(String queue) throws SQLException;

  /** Searches a queue, and returns at most the given number of tasks. */
  Found<SurveyedTask> search(String queue, Kind kind, int most) throws SQLException;

  /** Returns the longest time for which a task that a poll would examine has been due. */
  Optional<Duration> overdue(String queue) throws SQLException;

  /** Returns the time since a stored task was last completed, if that is known. */
  Optional<Duration> sinceCompletion(String queue) throws SQLException;

  /** Looks up a task. */
  Optional<SurveyedTask> find(String queue, String id) throws SQLException;

  /** Returns the head of a key, or the task that will become its head. */
  Optional<SurveyedTask> first(String queue, String key) throws SQLException;

  /** Counts the tasks that have a place in the order of a key, up to a limit. */
  long lineLength(String queue, String key, int most) throws SQLException;

  /** What a search looks for. */
  enum Kind {
    /** Leased tasks. */
    RUNNING,
    /** Waiting tasks that have been claimed before. */
    RETURNED,
    /** Tasks whose initial delay has not passed, by the time at which they are due. */
    DELAYED,
    /** Dead letters, by sequence number. */
    DEAD,
    /** Dead letters that hold back their key, by sequence number. */
    BLOCKING
  }

  /** Provides the rows of a store. */
  interface Source {
    /** Runs work in one transaction, and reports failures as a {@code StoreException}. */
    <T> T read(Work<T> work);
  }

  /** Work on the rows. It can be repeated. */
  interface Work<T> {
    /** Returns the result. */
    T run(SurveyRows rows) throws SQLException;
  }
}
