package dev.synod.junit.run;

import dev.synod.junit.fault.Fault;
import dev.synod.simulator.threads.RunLimits;
import java.util.Set;

/**
 * What all runs of a test have in common.
 *
 * @param faults the faults that may be drawn
 * @param faultLimit the most faults that are drawn in one run
 * @param instrumented whether the agent controls the JVM's waits, clocks and threads
 */
public record RunSettings(
    RunLimits limits, Set<Fault> faults, int faultLimit, boolean instrumented) {}
