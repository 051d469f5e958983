/**
 * The parts that several replication protocols share, apart from the {@linkplain
 * dev.synod.protocols.store store}: majorities, leader leases and transfers, options and their
 * checks, a journal that compacts itself, the names of milestones, and parts of invariants.
 */
@NullMarked
package dev.synod.protocols.replication;

import org.jspecify.annotations.NullMarked;
