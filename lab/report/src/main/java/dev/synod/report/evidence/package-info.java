/**
 * The sections of a report about simulations: verdicts, faults, and violations with their
 * counterexamples.
 */
@NullMarked
package dev.synod.report.evidence;

import org.jspecify.annotations.NullMarked;
