package dev.synod.patterns.commit;

import java.time.Duration;

/**
 * A prepared transaction that has not ended. It holds its locks.
 *
 * @param participant by name
 * @param age since it was prepared, or began, by the participant's clock
 */
public record InDoubt(TransactionId transaction, String participant, Duration age) {}
