package dev.synod.patterns.queue;

import java.time.Duration;

/**
 * A summary of one queue.
 *
 * @param backlog the number of tasks that are due and not running, including those that wait for a
 *     retry or for an earlier task of their key, but not those whose initial delay has not passed
 * @param oldest the longest time for which a task in the backlog has been due, or zero
 * @param running the number of leased tasks
 * @param dead the number of dead letters
 */
public record QueueStatistics(long backlog, Duration oldest, long running, long dead) {}
