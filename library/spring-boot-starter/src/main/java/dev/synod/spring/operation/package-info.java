/**
 * The {@code synod} Actuator endpoint and its operations page, where operators inspect locks and
 * leaders, and resolve failed sagas, dead letters and requests with an unknown outcome. The
 * endpoint is disabled unless {@code management.endpoint.synod.access} enables it. Actions require
 * the role in {@code synod.operations.role}, unless the role check is explicitly disabled.
 */
@NullMarked
package dev.synod.spring.operation;

import org.jspecify.annotations.NullMarked;
