/**
 * Runs a team's own configuration on the rehearsal's nodes, injects faults, and recommends the
 * settings that change the result. Each fault gets a new cluster, so results are independent.
 */
@NullMarked
package dev.synod.rehearsal.failover;

import org.jspecify.annotations.NullMarked;
