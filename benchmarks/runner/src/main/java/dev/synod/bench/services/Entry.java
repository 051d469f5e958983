package dev.synod.bench.services;

import java.time.Duration;

/**
 * An endpoint of the checkout, and how its clients call it.
 *
 * @param path with a placeholder for the customer
 * @param perSecond at the stated peak
 * @param timeout of one attempt
 */
record Entry(
    String id, String method, String path, double perSecond, Duration timeout, int attempts) {

  static final String HISTORY = "history";
}
