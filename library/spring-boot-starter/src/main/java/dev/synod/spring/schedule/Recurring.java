package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.Occurrence;
import dev.synod.patterns.schedule.Overlap;
import dev.synod.patterns.schedule.RunPeriod;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.Task;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a method of a singleton bean as a recurring task. Each occurrence is enqueued once across
 * all instances, and is retried like any task.
 *
 * <pre>{@code
 * @Recurring(name = "report", cron = "0 0 2 * * *", zone = "Europe/Berlin")
 * void writeReport(Occurrence occurrence) { ... }
 * }</pre>
 *
 * <p>The method returns {@code void}, and can have parameters of the types {@link Occurrence},
 * {@link RunPeriod}, {@link java.time.Instant} (the scheduled time) and {@link Task}. It is called
 * through the bean's proxy. All string attributes can contain property placeholders.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Recurring {

  /** The value of {@link #cron} or {@link #every} that disables the schedule in this instance. */
  String DISABLED = "-";

  /**
   * The name of the schedule and of its queue. Defaults to the simple name of the bean's class, a
   * dot and the method name, so renaming either begins a new schedule.
   */
  String name() default "";

  /** A cron expression, as {@link Schedule#cron(String, java.time.ZoneId)} describes. */
  String cron() default "";

  /**
   * The time zone of {@link #cron}. The default is UTC, whereas {@code @Scheduled} uses the zone of
   * the JVM, which can differ between instances.
   */
  String zone() default "";

  /** A fixed interval to use instead of {@link #cron}, such as {@code 5m} or {@code PT5M}. */
  String every() default "";

  /**
   * The earliest time of an occurrence, such as {@code 2027-01-01T00:00:00Z}.
   *
   * @see Schedule#startingAt
   */
  String startingAt() default "";

  /**
   * The latest time of an occurrence, such as {@code 2027-12-31T23:59:59Z}.
   *
   * @see Schedule#endingAt
   */
  String endingAt() default "";

  /** What becomes of the occurrences that could not be enqueued on time. */
  Missed missed() default Missed.LATEST;

  /** What becomes of an occurrence while the previous one is unfinished. */
  Overlap overlap() default Overlap.SKIP;

  /**
   * Whether the method runs in the transaction that completes its task, so that its changes to the
   * database commit exactly once. It can then also have a {@link java.sql.Connection} parameter.
   */
  boolean inTransaction() default false;
}
