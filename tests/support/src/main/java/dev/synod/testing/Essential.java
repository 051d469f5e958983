package dev.synod.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Makes a {@link Large} or {@link Integration} test part of every CI run, instead of one shard. It
 * marks each engine's contract and crash tests, each cloud, the stored-data tests, the packages,
 * and the only test of a feature.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("essential")
public @interface Essential {}
