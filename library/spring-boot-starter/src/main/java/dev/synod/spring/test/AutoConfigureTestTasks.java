package dev.synod.spring.test;

import dev.synod.patterns.task.TestTasks;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Replaces the background workers of a test's context with a {@link TestTasks} bean, which runs due
 * tasks and advances time. It works with {@code @SpringBootTest} and with the slices that provide
 * {@code TaskQueues}, and has no effect on a class that is not a test.
 *
 * <p>The application's {@link java.time.Clock} and {@link java.time.InstantSource} beans advance
 * too, if their classes are the JDK's. {@link TestTasks#reset} is called after each test method.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface AutoConfigureTestTasks {}
