package dev.synod.rehearsal.machine;

/** This computer cannot run the machines, or one of them did not do what it had to. */
public final class MachineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public MachineException(String message) {
    super(message);
  }
}
