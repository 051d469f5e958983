/**
 * Auto-configuration for durable tasks: the {@code TaskQueues} and {@code TaskStore} beans, their
 * participation in Spring transactions, and the lifecycle of the workers.
 *
 * <p>The beans always exist, but they access the database only in applications that use tasks.
 */
@NullMarked
package dev.synod.spring.task;

import org.jspecify.annotations.NullMarked;
