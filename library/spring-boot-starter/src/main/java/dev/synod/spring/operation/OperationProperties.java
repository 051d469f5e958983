package dev.synod.spring.operation;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for access to the operations endpoint.
 *
 * @param role Role required to view the operations page and perform actions, such as OPERATOR.
 * @param skipRoleCheck Whether to treat everyone who can reach the operations endpoint as an
 *     operator. Enable this only if your own security rules or the network restrict access.
 */
@ConfigurationProperties(prefix = "synod.operations")
@Internal
public record OperationProperties(
    @Nullable String role, @DefaultValue("false") boolean skipRoleCheck) {}
