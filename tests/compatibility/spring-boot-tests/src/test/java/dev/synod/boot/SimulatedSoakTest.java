package dev.synod.boot;

import dev.synod.junit.spring.Simulated;
import org.junit.jupiter.api.Tag;

/** The saga and the task with more seeds, each of which adds ten runs that poll for a long time. */
@Tag("soak")
@Simulated(seeds = 30)
class SimulatedSoakTest extends SimulatedTest {}
