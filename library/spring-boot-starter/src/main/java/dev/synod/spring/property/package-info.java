/** Reports {@code synod.*} properties that this version does not know. */
@Internal
@NullMarked
package dev.synod.spring.property;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.NullMarked;
