package dev.synod.engines.store;

/** How well the files show that a store which they describe is deployed. */
public enum Existence {
  DECLARED(""),
  UNLISTED("no kustomization around it lists it"),
  IN_INFERRED_ENVIRONMENT("only an expression names its environment");

  private final String doubt;

  Existence(String doubt) {
    this.doubt = doubt;
  }

  /** Returns a clause that says why the store may not exist, or an empty string. */
  public String doubt() {
    return doubt;
  }
}
