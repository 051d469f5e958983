package dev.synod.spring.call;

import dev.synod.patterns.api.Internal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How a service treats idempotency keys.
 *
 * @param keyLifetime How long the service remembers an idempotency key. A later retry waits for an
 *     operator. Defaults to 24 hours with {@code synod.strict}, and is otherwise unlimited.
 * @param resultStatuses Client errors with which the service only declines a request, without any
 *     effect. After a request with the same key may have arrived, any other leaves the outcome
 *     unknown.
 */
@Internal
public record KeySettings(
    @Nullable Duration keyLifetime, @DefaultValue("402") List<Integer> resultStatuses) {}
