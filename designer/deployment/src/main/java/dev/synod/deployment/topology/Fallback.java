package dev.synod.deployment.topology;

import java.util.Set;

/**
 * Data that is used only if the replicas cannot help: a backup, a final snapshot, a retained
 * volume, or a replica that is not a failover target, such as one in another region.
 *
 * @param survives the failures after which it is usable. An empty set, with its evidence, explains
 *     that a backup is disabled.
 */
public record Fallback(Fact<Set<Failure>> survives, Fact<Loss> loss, Fact<Downtime> downtime) {}
