package broken.signatures.released;

/** It is not in the other package. */
public final class Gone {
  private Gone() {}
}
