package dev.synod.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks an integration test: one that starts a server other than an embedded database, controls
 * processes, or repeats a feature on further engines, framework versions or mutants. Failsafe runs
 * it in {@code ./synod test --all}, and {@code ./synod test} leaves it out. {@link RequiresTool}
 * implies this annotation.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("integration")
public @interface Integration {}
