package dev.synod.advisor;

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
