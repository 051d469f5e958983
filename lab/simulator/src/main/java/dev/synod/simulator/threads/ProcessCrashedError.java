package dev.synod.simulator.threads;

/**
 * Thrown in the threads of a crashed process or an ended run to terminate them. It extends {@link
 * Error} so that ordinary exception handlers do not catch it. If it is caught, the next port call
 * throws it again.
 */
public final class ProcessCrashedError extends Error {
  private static final long serialVersionUID = 1;

  ProcessCrashedError(String message) {
    super(message, null, false, false);
  }
}
