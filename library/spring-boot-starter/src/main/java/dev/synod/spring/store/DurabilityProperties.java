package dev.synod.spring.store;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for stores that can lose acknowledged writes.
 *
 * @param acceptDataLoss Whether to run on a store that can lose acknowledged writes in a crash or
 *     failover. If true, all features run with a warning. If false, the startup fails. If not set,
 *     locks, sagas and two-phase commits refuse such a store outside tests, and with {@code
 *     synod.strict}, so do all features.
 */
@ConfigurationProperties(prefix = DurabilityProperties.PREFIX)
@Internal
public record DurabilityProperties(@Nullable Boolean acceptDataLoss) {
  static final String PREFIX = "synod.durability";
}
