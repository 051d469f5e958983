/** What {@code ./synod package} makes, used where there are no sources of Synod. */
@NullMarked
package dev.synod.rules.packages;

import org.jspecify.annotations.NullMarked;
