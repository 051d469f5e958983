package dev.synod.patterns.idempotency;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares components that were intentionally removed from a record. Without this annotation, a
 * saga keeps their stored values, because a newer version could have added them. It is required if
 * a new component takes the place of a removed one, which looks like a rename, and where a saga
 * cannot keep a value: in the payload of a signal, and in a nested record that a step replaces.
 *
 * <p>A class that is stored {@linkplain ResultCodec#ofJson as JSON} must declare every removed
 * property by its name in the JSON, and a nested one by its path, such as {@code address.zip}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedComponents {

  /** Returns the names of the removed components, whose stored values are discarded. */
  String[] value();
}
