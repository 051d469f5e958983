package dev.synod.design.clouds;

/**
 * The round-trip time between two regions.
 *
 * @param measured false if it is estimated from the distance
 * @param source the source and date of the measurement, or the method of the estimate
 */
public record RoundTripEstimate(double millis, boolean measured, String source) {}
