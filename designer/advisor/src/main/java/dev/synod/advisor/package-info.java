/**
 * Computes a design from requirements.
 *
 * <p>{@link dev.synod.advisor.Advisor} takes these steps:
 *
 * <ol>
 *   <li>{@code ClassNeeds} derives the consistency that each operation needs, from the keys of the
 *       requirements and from the invariants: package {@code invariants} searches for concurrent
 *       operations whose merge breaks one.
 *   <li>{@code ImpossibilityTheorems} finds requirements that no protocol can meet together.
 *   <li>{@code PlacementSearch} tests every placement of copies (package {@code placement}) against
 *       the {@code Constraints} of every class of data, and {@code EngineFit} tests which engines
 *       (package {@code engine}) can run it.
 *   <li>{@code DeploymentSelection} chooses the deployments that hold all classes at the best
 *       {@code Score}. Classes share engines and machines where their requirements stay met. {@code
 *       ClusterSize} divides a load that is too high for one machine.
 *   <li>{@code Predictions} computes the latency, staleness and availability of the chosen
 *       placements under their load. A placement that breaks a limit is removed, and step 4 runs
 *       again.
 *   <li>{@code ClassDesignWriter} and {@code DeploymentWriter} write the design, with call policies
 *       (package {@code load}), transactions (package {@code transaction}), conditions for other
 *       teams ({@code HandoffConditions}) and assumptions ({@code Assumptions}).
 * </ol>
 *
 * <p>If no placement meets all requirements of a class, {@code ConflictingRequirements} names the
 * smallest set of them that conflicts, with the nearest possible value of each.
 *
 * <p>Equal requirements give equal designs, byte for byte.
 */
@NullMarked
package dev.synod.advisor;

import org.jspecify.annotations.NullMarked;
