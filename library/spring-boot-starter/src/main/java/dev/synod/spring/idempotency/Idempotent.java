package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an endpoint whose requests take effect once per {@code Idempotency-Key}. A repeated request
 * gets the stored response; while the first is running it gets 409. A different request with the
 * same key gets 422.
 *
 * <p>It works on methods of a {@code @RestController}, methods with {@code @ResponseBody}, and
 * methods that return a {@code ResponseEntity}; not on asynchronous methods. Keys are separate for
 * each authenticated user and each mapping.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Idempotent {

  /** Whether a request without a key is refused with 400. Otherwise it is not protected. */
  boolean required() default true;

  /**
   * What to do with a request whose process died while it ran. Choose {@link Recovery#RUN_AGAIN} if
   * the method may run twice, for example because it runs a saga with the key as its id.
   */
  Recovery recovery() default Recovery.KEEP_UNRESOLVED;

  /**
   * Whether to run the method in a transaction of the application's database, which also has the
   * record of the request. Then no outcome is unknown: a failed request is rolled back and may be
   * repeated. A repetition waits for the first request. Use it if the method changes only that
   * database.
   */
  boolean inTransaction() default false;
}
