package dev.synod.spring.lock;

import dev.synod.patterns.lock.Purpose;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for distributed locks.
 *
 * @param purpose What locks are used for. If set to `correctness`, the lock alone protects data, so
 *     startup fails on a store that can lose a lock. If set to `guarded-correctness`, the protected
 *     resource must also reject stale fencing tokens. If set to `efficiency`, locks only avoid
 *     duplicate work.
 * @param checkSnapshot Whether to roll back a transaction at REPEATABLE READ or above if its
 *     snapshot does not include the changes of the previous lock holder.
 */
@ConfigurationProperties(prefix = "synod.lock")
public record LockProperties(
    @DefaultValue("correctness") Purpose purpose, @DefaultValue("true") boolean checkSnapshot) {

  /** Creates an instance with all properties. Used for property binding. */
  @ConstructorBinding
  public LockProperties {}

  /** Creates an instance with the snapshot check enabled. */
  public LockProperties(Purpose purpose) {
    this(purpose, true);
  }
}
