package dev.synod.patterns.queue;

import java.time.Duration;

/**
 * A paused queue.
 *
 * @param age the time since it was paused
 * @param note who paused it and why
 */
public record Pause(String queue, Duration age, String note) {}
