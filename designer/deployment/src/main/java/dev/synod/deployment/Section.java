package dev.synod.deployment;

/** A deployment with the files of its engine and the steps that run it. */
record Section(Cluster cluster, EngineFiles engine, Runbook runbook) {

  /** For an engine whose steps are in the same class as its files. */
  static <E extends EngineFiles & Runbook> Section of(Cluster cluster, E engine) {
    return new Section(cluster, engine, engine);
  }
}
