package dev.synod.advisor;

import dev.synod.advisor.engine.EngineConfiguration;
import dev.synod.advisor.placement.Placement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A deployment for some classes.
 *
 * @param machine of those that keep data
 * @param use what it takes of a managed service; null if a team runs the engine itself
 * @param bill the cloud's monthly price in US dollars
 */
record SelectedDeployment(
    Candidate candidate,
    List<Integer> classes,
    Demand demand,
    ClusterSize size,
    Machine machine,
    @Nullable ServiceUse use,
    double bill,
    Score score) {

  PlacementOption option(int index) {
    return candidate.option(index);
  }

  EngineConfiguration engine() {
    return candidate.engine();
  }

  Placement placement() {
    return candidate.placement();
  }
}
