package dev.synod.spring;

import org.jspecify.annotations.Nullable;

/**
 * The configuration requests something that the store cannot provide. It stops the application's
 * start with a description and an action.
 */
public final class StartRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String action;

  /**
   * Creates the exception.
   *
   * @param description the problem and its place
   * @param action how to solve it
   * @param cause the exception of the engine or the pattern, if there is one
   */
  public StartRefusedException(String description, String action, @Nullable Throwable cause) {
    super(description, cause);
    this.action = action;
  }

  /** How to solve the problem. */
  public String action() {
    return action;
  }
}
