/**
 * The design document: the architecture of a system, with its predictions and reasons.
 *
 * <p>A {@link dev.synod.design.architecture.Design} also contains the network, disks, clocks and
 * rates from which its numbers were computed, so that it can be simulated without the requirements.
 * Every number has a {@link dev.synod.design.architecture.Basis}. {@link
 * dev.synod.design.architecture.DesignDocument} writes it, byte for byte the same for equal
 * designs, and reads it back to an equal one.
 */
@NullMarked
package dev.synod.design.architecture;

import org.jspecify.annotations.NullMarked;
