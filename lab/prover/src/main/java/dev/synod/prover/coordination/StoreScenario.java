package dev.synod.prover.coordination;

import dev.synod.core.guarantee.Guarantee;
import dev.synod.prover.campaign.PatternRun;
import dev.synod.prover.campaign.PatternScenario;
import java.util.List;

/**
 * A pattern whose processes share a simulated store.
 *
 * @param pattern its name on the command line
 */
public record StoreScenario(
    String pattern,
    StoreWorld.Setting setting,
    String description,
    List<Guarantee> guarantees,
    List<Guarantee> unpromised)
    implements PatternScenario {

  @Override
  public String subject() {
    return "%s (store: %s)".formatted(pattern, setting.store().label());
  }

  @Override
  public PatternRun run(long seed, boolean recording) {
    return new StoreWorld(setting, seed, recording).run();
  }

  @Override
  public String replay(long seed) {
    return "./synod prove %s --store %s --seed %d"
        .formatted(pattern, setting.store().label(), seed);
  }
}
