/**
 * Endpoints of Spring MVC that have one effect for each {@code Idempotency-Key}, by {@link
 * dev.synod.spring.idempotency.Idempotent}. The answers are those of {@link
 * dev.synod.patterns.idempotency.http.IdempotentHttp}.
 */
@NullMarked
package dev.synod.spring.idempotency;

import org.jspecify.annotations.NullMarked;
