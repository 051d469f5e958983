/** Redis 6 and later, and servers that speak like it, such as Valkey. */
@NullMarked
package dev.synod.inspection.redis;

import org.jspecify.annotations.NullMarked;
