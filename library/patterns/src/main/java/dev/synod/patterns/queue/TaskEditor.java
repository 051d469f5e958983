package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;
import java.time.Duration;
import java.util.List;

/**
 * Changes that only a test makes, to tasks that it has added itself. Each call takes committed
 * tasks of one queue, and is not atomic.
 */
@Internal
public interface TaskEditor {

  /**
   * Changes waiting tasks and dead letters as if the given time had passed: they are older, and due
   * sooner. Tasks in other states are not changed.
   */
  void backdate(List<StoredTask> tasks, Duration time);

  /**
   * Deletes tasks in any state. Their keys are not released, so the caller must delete all
   * unfinished tasks of a key.
   */
  void delete(List<StoredTask> tasks);
}
