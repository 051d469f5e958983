package dev.synod.advisor.replication;

/**
 * The availability of each kind of domain. A node serves if the node, its zone and its region are
 * up. Each value covers only failures of the whole domain, not those of its parts or of the domain
 * around it.
 */
public record DomainAvailability(Availability node, Availability zone, Availability region) {}
