/** The kinds of fault in a service and their repairs, for reviews, hunts and simulated tests. */
@Internal
@NullMarked
package dev.synod.core.fault;

import dev.synod.core.api.Internal;
import org.jspecify.annotations.NullMarked;
