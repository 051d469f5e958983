package dev.synod.patterns.task;

/**
 * The options of a handler that are set on {@link Tasks}. Adding components to {@link TaskOptions}
 * would break the record patterns of existing programs.
 */
record Execution(boolean virtualThreads, int crashLimit) {
  static final Execution DEFAULT = new Execution(false, 3);
}
