/**
 * Scheduled jobs that run on one instance of the application: {@link
 * dev.synod.spring.job.OnOneInstance} beside {@code @Scheduled}.
 */
@NullMarked
package dev.synod.spring.job;

import org.jspecify.annotations.NullMarked;
