package dev.synod.core.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Indicates that an element is public only so that other Synod packages can use it. Applications
 * should not depend on it: it is not covered by the guides, and its behavior can change in any
 * release.
 *
 * <p>The elements that existed at commit edf431041 keep their signatures, so existing programs
 * still link. Elements that were added later promise nothing: any release can change or remove
 * them, and they are left out of the recordings of public signatures.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({
  ElementType.PACKAGE,
  ElementType.TYPE,
  ElementType.CONSTRUCTOR,
  ElementType.METHOD,
  ElementType.FIELD
})
public @interface Internal {}
