/**
 * Reproducible random numbers, in independent streams.
 *
 * <p>{@link dev.synod.simulator.random.Prng} is xoshiro256** (Blackman and Vigna, "Scrambled Linear
 * Pseudorandom Number Generators", ACM TOMS 2021), seeded by SplitMix64 (Steele, Lea and Flood,
 * "Fast Splittable Pseudorandom Number Generators", OOPSLA 2014). The project has its own
 * implementation, so a seed gives the same run on every JDK.
 *
 * <p>A stream can be split by a label. The new stream depends on the seed and the label alone, not
 * on how many numbers were drawn. Each purpose (the delays of one link, the timers of one node, one
 * fault) has its own stream, so removing a fault changes no other random numbers.
 */
@NullMarked
package dev.synod.simulator.random;

import org.jspecify.annotations.NullMarked;
