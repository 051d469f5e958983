/** What {@code synod hunt} costs for a service with twenty write endpoints. */
@NullMarked
package dev.synod.bench.hunt;

import org.jspecify.annotations.NullMarked;
