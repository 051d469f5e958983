package dev.synod.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * States what a test costs: too much for {@code ./synod test}, which leaves it out. A test is large
 * if it allocates more than about 25 MB, or takes more than about 0.1 CPU-seconds, and is not the
 * one whole path through its feature. {@link Integration} states what a test needs.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("large")
public @interface Large {}
