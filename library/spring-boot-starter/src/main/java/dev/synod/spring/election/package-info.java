/** Leader election as a bean, and work that only the leader does. */
@NullMarked
package dev.synod.spring.election;

import org.jspecify.annotations.NullMarked;
