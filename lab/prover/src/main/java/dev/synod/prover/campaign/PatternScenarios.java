package dev.synod.prover.campaign;

import java.util.List;

/** Finds scenarios by name, for the original patterns and for mutants. */
public interface PatternScenarios {

  /** The names of the patterns. */
  List<String> patterns();

  /** The names of the kinds of stores. */
  List<String> stores();

  /**
   * The scenario of a pattern on a kind of store.
   *
   * @throws IllegalArgumentException saying what was found and what was expected
   */
  PatternScenario scenario(String pattern, String store);
}
