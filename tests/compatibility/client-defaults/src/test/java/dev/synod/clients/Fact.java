package dev.synod.clients;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the check of a row of the guide. The method is static, takes a {@link Setting}, and returns
 * what the library did, in the words of the guide's cell. It knows no expected value.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Fact {

  /** The library that the first cell names. */
  String of();

  /** The second cell. */
  String when();
}
