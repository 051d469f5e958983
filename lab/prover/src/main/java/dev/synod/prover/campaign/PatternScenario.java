package dev.synod.prover.campaign;

import dev.synod.core.guarantee.Guarantee;
import java.util.List;

/** Runs the seeds of a pattern on a simulated store. Thread-safe. */
public interface PatternScenario {

  /** The pattern and its store. */
  String subject();

  /** The processes, their actions and the faults, in one line. */
  String description();

  /** The guarantees that are checked in every run, in the order of the reports. */
  List<Guarantee> guarantees();

  /** Guarantees that are checked but not promised. */
  List<Guarantee> unpromised();

  /**
   * Runs a seed.
   *
   * @param recording whether to record the trace
   */
  PatternRun run(long seed, boolean recording);

  /** The command that runs a seed again and prints its trace. */
  String replay(long seed);
}
