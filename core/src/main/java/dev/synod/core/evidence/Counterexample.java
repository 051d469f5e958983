package dev.synod.core.evidence;

import dev.synod.core.guarantee.Witness;
import java.util.List;

/**
 * A minimized run that violates a guarantee.
 *
 * @param seed the seed of the run
 * @param witness the violation
 * @param faults descriptions of the faults that remain after shrinking, in order
 * @param faultsBefore the number of faults before shrinking
 * @param replay the command that replays the run
 * @param diagram a space-time diagram of the run around the violation
 * @param options the protocol's options in this run, each as {@code name=value}
 * @param log what a third-party library logged in this run
 */
public record Counterexample(
    long seed,
    Witness witness,
    List<String> faults,
    int faultsBefore,
    String replay,
    SpaceTime diagram,
    List<String> options,
    LibraryLog log) {

  public Counterexample {
    faults = List.copyOf(faults);
    options = List.copyOf(options);
  }

  /** Creates a counterexample without options or a log. */
  public Counterexample(
      long seed,
      Witness witness,
      List<String> faults,
      int faultsBefore,
      String replay,
      SpaceTime diagram) {
    this(seed, witness, faults, faultsBefore, replay, diagram, List.of(), LibraryLog.EMPTY);
  }
}
