package dev.synod.simulator.threads;

/**
 * Thrown in the threads of a crashed process to end them. It is an error, so that code which
 * handles exceptions does not catch it; if code does, its next call of a port throws it again.
 */
public final class ProcessCrashedError extends Error {
  private static final long serialVersionUID = 1;

  ProcessCrashedError(String process) {
    super(process + " has crashed", null, false, false);
  }
}
