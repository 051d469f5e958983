/**
 * Campaigns: many seeds of one scenario, in parallel.
 *
 * <p>{@link dev.synod.prover.campaign.Campaign} runs a protocol's scenario and stops at the first
 * seed that fails. The {@link dev.synod.prover.campaign.Totals} depend on the scenario and the
 * seeds alone, not on the number of threads. They are stored in a small text file ({@link
 * dev.synod.prover.campaign.ResultsFile}), from which an interrupted campaign continues. The {@link
 * dev.synod.prover.campaign.Shard shards} of a large campaign run on different machines and are
 * merged.
 *
 * <p>{@link dev.synod.prover.campaign.PatternCampaign} runs the scenario of a pattern: blocking
 * code on a simulated store. It continues after a failure, since a store may be known to violate
 * one guarantee while the others are of interest.
 *
 * <p>Both run their seeds with {@link dev.synod.prover.campaign.Workers}.
 */
@NullMarked
package dev.synod.prover.campaign;

import org.jspecify.annotations.NullMarked;
