package dev.synod.patterns.call;

/** How the wait before the next attempt is randomised. */
public enum Jitter {
  /** From zero to a bound that doubles with each attempt. */
  FULL,
  /** From the first wait to three times the last one: longer on average, and never near zero. */
  DECORRELATED
}
