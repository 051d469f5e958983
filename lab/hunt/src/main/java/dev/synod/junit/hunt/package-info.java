/**
 * Finds races in the calls that a project's ordinary tests make. The calls are recorded with the
 * state before them, and each trial replays some of them in a simulation that compares them with
 * their serial orders.
 */
@NullMarked
package dev.synod.junit.hunt;

import org.jspecify.annotations.NullMarked;
