package dev.synod.spring.property;

import dev.synod.patterns.api.Internal;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for all features.
 *
 * @param strict Whether new work gets idempotency keys that derive from its identity, and a
 *     detected loss is an error instead of a warning. Recommended for all applications, and a
 *     warning is logged while it is unset. It applies to the whole JVM. Without Spring, set the
 *     Java system property of this name.
 */
@ConfigurationProperties("synod")
@Internal
public record StrictProperties(@DefaultValue("false") boolean strict) {}
