package dev.synod.patterns.queue;

import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A task that a worker has leased.
 *
 * @param key the ordering key, or null
 * @param attempt the number of this attempt, from 1
 * @param age the time since the task was added
 */
public record ClaimedTask(
    TaskLease lease, @Nullable String key, Bytes payload, int attempt, Duration age) {}
