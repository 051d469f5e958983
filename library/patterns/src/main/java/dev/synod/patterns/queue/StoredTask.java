package dev.synod.patterns.queue;

import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a task.
 *
 * @param key the ordering key, or null
 * @param sequence the task's position in the order of insertion; positive
 * @param attempts the number of attempts that have begun
 * @param token the fencing token of the latest claim, or 0 if the task has never been claimed
 * @param payload the stored payload, which is kept until the task is deleted
 * @param age the time since the task was added
 * @param dueIn the time until the task is due or its lease expires; zero if that time has passed
 * @param blocksKey whether the task is a dead letter that holds back the later tasks of its key
 * @param note the last failure or operator's decision, or an empty string
 */
public record StoredTask(
    String queue,
    String id,
    @Nullable String key,
    long sequence,
    TaskState state,
    int attempts,
    long token,
    Bytes payload,
    Duration age,
    Duration dueIn,
    boolean blocksKey,
    String note) {}
