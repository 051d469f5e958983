package dev.synod.review.change;

/** The earlier commit of a comparison is not available. The message includes the remedy. */
public final class HistoryException extends Exception {
  private static final long serialVersionUID = 1;

  HistoryException(String message) {
    super(message);
  }

  HistoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
