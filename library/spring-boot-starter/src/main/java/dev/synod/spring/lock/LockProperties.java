package dev.synod.spring.lock;

import dev.synod.patterns.lock.Purpose;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Distributed locks.
 *
 * @param purpose Purpose of locks. correctness: the lock alone protects data, so an engine that may
 *     lose a lock is refused. guarded-correctness: the locked resource refuses old tokens.
 *     efficiency: locks only save duplicate work.
 */
@ConfigurationProperties("synod.lock")
public record LockProperties(@DefaultValue("correctness") Purpose purpose) {}
