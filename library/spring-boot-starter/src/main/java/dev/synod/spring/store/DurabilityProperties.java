package dev.synod.spring.store;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for stores that can lose acknowledged writes.
 *
 * @param acceptDataLoss Whether to run on a store that can lose acknowledged writes in a crash or
 *     failover. If true, all features run with a warning. If false, the startup fails. If not set,
 *     locks, sagas and two-phase commits refuse such a store outside tests, and in strict mode, so
 *     do all features.
 * @param acceptLostRecords Whether tasks, jobs and idempotency run on such a store in strict mode,
 *     with a warning. Locks, sagas and two-phase commits still refuse it.
 */
@ConfigurationProperties(prefix = DurabilityProperties.PREFIX)
@Internal
public record DurabilityProperties(
    @Nullable Boolean acceptDataLoss, @DefaultValue("false") boolean acceptLostRecords) {
  static final String PREFIX = "synod.durability";

  /** Binds the properties. */
  @ConstructorBinding
  public DurabilityProperties {}

  /**
   * Creates properties that accept no lost records in strict mode.
   *
   * @deprecated use the canonical constructor
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
  public DurabilityProperties(@Nullable Boolean acceptDataLoss) {
    this(acceptDataLoss, false);
  }
}
