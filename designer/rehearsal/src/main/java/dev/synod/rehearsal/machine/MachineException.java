package dev.synod.rehearsal.machine;

/** This computer cannot run the machines, or a command on one of them failed. */
public final class MachineException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public MachineException(String message) {
    super(message);
  }
}
