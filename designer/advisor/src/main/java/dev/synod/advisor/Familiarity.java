package dev.synod.advisor;

import dev.synod.advisor.engine.EngineCatalogue;
import dev.synod.advisor.engine.EngineConfiguration;
import dev.synod.design.requirements.Requirements.Engines;
import org.jspecify.annotations.Nullable;

/** How an engine relates to those that a team runs. */
enum Familiarity {
  /** The requirements name no engines of the team. */
  UNKNOWN(0),
  RUNS(0),
  /** A service with the clients and statements of an engine that the team runs, or the reverse. */
  COMPATIBLE(1),
  FOREIGN(2);

  private final int distance;

  Familiarity(int distance) {
    this.distance = distance;
  }

  static Familiarity of(@Nullable Engines engines, EngineConfiguration engine) {
    if (engines == null || engines.have().isEmpty()) {
      return UNKNOWN;
    }
    if (EngineFit.runs(engines, engine)) {
      return RUNS;
    }
    return engines.have().stream()
            .flatMap(name -> EngineCatalogue.named(name).stream())
            .anyMatch(own -> engine.is(own.compatibleEngine()))
        ? COMPATIBLE
        : FOREIGN;
  }

  /** How much changes for the team, by which designs are compared first. */
  int distance() {
    return distance;
  }
}
