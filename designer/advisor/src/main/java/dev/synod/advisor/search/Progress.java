package dev.synod.advisor.search;

/** Receives progress reports. */
@FunctionalInterface
public interface Progress {

  /**
   * A step is complete.
   *
   * @param what a short description of the work
   */
  void progressed(String what, long done, long of);
}
