/** Distributed locks as a bean. */
@NullMarked
package dev.synod.spring.lock;

import org.jspecify.annotations.NullMarked;
