package dev.synod.patterns.idempotency.http;

/** Decides what the status of a response says about the effect of the request. */
@FunctionalInterface
public interface ResponsePolicy {

  /** How a response is treated. */
  enum Meaning {
    /** Final: it is stored, and every repetition gets it. */
    DEFINITE,
    /** The request had no effect: the response is not stored, and the key is released. */
    RETRYABLE,
    /** It is unknown whether there was an effect: not stored, and kept for reconciliation. */
    UNKNOWN
  }

  /**
   * What a response means.
   *
   * @param status 200 to 599
   */
  Meaning meaning(int status);

  /**
   * By the definitions of the statuses: 401, 407, 408, 421, 425 and 429 say that the request was
   * not carried out, and the same request may be sent again; 501 and 505 are final; any other 5xx
   * (also 503, which comes from proxies after the effect as well as before) says nothing about the
   * effect. All others are definite.
   */
  static ResponsePolicy byDefinition() {
    return status ->
        switch (status) {
          case 401, 407, 408, 421, 425, 429 -> Meaning.RETRYABLE;
          case 501, 505 -> Meaning.DEFINITE;
          default -> status < 500 ? Meaning.DEFINITE : Meaning.UNKNOWN;
        };
  }

  /**
   * Like {@link #byDefinition}, but every 5xx is stored and replayed. No request has to be
   * reconciled; instead the client has to find out what happened, and to use another key for a new
   * attempt.
   */
  static ResponsePolicy storingServerErrors() {
    ResponsePolicy others = byDefinition();
    return status -> status < 500 ? others.meaning(status) : Meaning.DEFINITE;
  }
}
