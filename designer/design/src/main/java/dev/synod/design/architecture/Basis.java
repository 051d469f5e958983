package dev.synod.design.architecture;

/** How a number was obtained, the most reliable first. */
public enum Basis {
  /** From a theorem. */
  THEOREM,
  /** Computed exactly from other numbers, within the model that the document states. */
  COMPUTED,
  /** Measured, and given in the requirements. */
  MEASURED_INPUT,
  /** Published by others. */
  PUBLISHED,
  /** A rule of thumb. */
  HEURISTIC,
  /** Not given in the requirements, and listed among the assumptions. */
  ASSUMED
}
