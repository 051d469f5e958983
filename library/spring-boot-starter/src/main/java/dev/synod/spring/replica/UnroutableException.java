package dev.synod.spring.replica;

/** A layer of the application's data source would not apply to the connections of a replica. */
final class UnroutableException extends Exception {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception, whose message is the complete warning.
   *
   * @param reason a clause that names the layer
   * @param remedy an imperative clause
   */
  UnroutableException(String reason, String remedy) {
    super(
        ("All reads use the primary instead of synod.replicas.urls, because %s."
                + " To keep the replicas, %s.")
            .formatted(reason, remedy));
  }
}
