/**
 * Recurring tasks, which are enqueued by a cron expression or at a fixed interval.
 *
 * <pre>{@code
 * RecurringTasks.of(queues)
 *     .declare("report", Schedule.cron("0 0 2 * * *", ZoneId.of("Europe/Berlin")))
 *     .handle((occurrence, task) -> reports.write(occurrence.scheduledAt()));
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>Each occurrence is either enqueued once or counted as skipped, however many processes run
 *       the schedule, and whenever they crash. Its task is then retried like any other.
 *   <li>No occurrence is enqueued before its time on the database's clock.
 *   <li>One definition of a schedule is in effect at a time, and it has occurrences only while it
 *       is in effect.
 *   <li>The {@linkplain RunPeriod periods} of the enqueued runs have no gap and no overlap.
 *   <li>A dead letter does not hold back later occurrences.
 * </ul>
 *
 * <h2>How it works</h2>
 *
 * <p>There is no leader. One thread in each process reads the {@link
 * dev.synod.patterns.queue.ScheduleTable} every five seconds, and when an occurrence is due. It
 * advances a schedule and adds the task in one compare-and-set, so one process wins. Processes with
 * the same declarations share one heartbeat entry, from which the others learn which definitions
 * are still in use.
 */
@NullMarked
package dev.synod.patterns.schedule;

import org.jspecify.annotations.NullMarked;
