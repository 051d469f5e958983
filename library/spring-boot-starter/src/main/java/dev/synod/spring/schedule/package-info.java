/**
 * Support for {@link dev.synod.spring.schedule.Recurring}, which runs a method as a durable task by
 * a cron expression or at a fixed interval.
 */
@NullMarked
package dev.synod.spring.schedule;

import org.jspecify.annotations.NullMarked;
