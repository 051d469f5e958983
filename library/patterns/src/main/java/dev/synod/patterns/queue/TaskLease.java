package dev.synod.patterns.queue;

/**
 * A worker's claim on a task.
 *
 * @param id the task's ID
 * @param sequence the task's sequence number; a store can locate the task by either value
 * @param token the fencing token of the claim
 */
public record TaskLease(String id, long sequence, long token) {}
