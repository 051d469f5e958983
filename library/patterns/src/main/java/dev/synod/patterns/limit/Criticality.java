package dev.synod.patterns.limit;

/**
 * The importance of a call, the highest first. Under overload, more critical calls are admitted
 * first. From "Site Reliability Engineering", chapter 21.
 */
public enum Criticality {
  /** A refusal has an immediate, serious effect on users. */
  CRITICAL_PLUS,
  /** A refusal affects users. The default. */
  CRITICAL,
  /** It can be retried within minutes, such as a batch. */
  SHEDDABLE_PLUS,
  /** It may fail for hours, or permanently. */
  SHEDDABLE
}
