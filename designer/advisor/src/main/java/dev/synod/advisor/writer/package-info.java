/**
 * Writes the chosen deployments as a design, with the reason for each decision.
 *
 * <p>{@link dev.synod.advisor.writer.DesignWriter} collects the parts: classes ({@code
 * ClassDesignWriter}), deployments ({@code DeploymentWriter}), conditions for other teams ({@code
 * HandoffConditions}) and totals ({@code Bill}). {@code RejectedPlacements} and {@code
 * OtherEngines} explain what was not chosen.
 */
@NullMarked
package dev.synod.advisor.writer;

import org.jspecify.annotations.NullMarked;
