package dev.synod.advisor.replication;

/**
 * The share of time in which an operation completes, for the clients of a region.
 *
 * @param whileRegionUp while the region is up: for clients that fail together with their region
 * @param includingRegion of all time; an outage of the region counts as downtime
 * @param ignoringRegion of all time, for clients that stay up when their region is down
 */
public record OperationAvailability(
    Availability whileRegionUp, Availability includingRegion, Availability ignoringRegion) {}
