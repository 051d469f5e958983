/** Reports {@code synod.*} properties that this version does not know. */
@NullMarked
package dev.synod.spring.property;

import org.jspecify.annotations.NullMarked;
