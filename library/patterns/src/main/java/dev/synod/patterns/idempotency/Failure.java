package dev.synod.patterns.idempotency;

/**
 * A permanent failure, in the form in which it is stored.
 *
 * @param type the class name of the exception; at most 255 characters are stored
 * @param message its message; at most 1,000 characters are stored
 */
public record Failure(String type, String message) {

  private static final int MOST_TYPE = 255;
  private static final int MOST_MESSAGE = 1_000;
  private static final int MOST_CAUSES = 10;

  public Failure {
    type = cut(type, MOST_TYPE);
    message = cut(message, MOST_MESSAGE);
  }

  static Failure of(Exception failure) {
    String message = failure.getMessage();
    return new Failure(failure.getClass().getName(), message == null ? "" : message);
  }

  /**
   * Returns an exception and its causes as text, without those that the text already names.
   *
   * @param failure of an action or a step
   */
  public static String describe(Throwable failure) {
    StringBuilder text = new StringBuilder(failure.toString());
    Throwable cause = failure.getCause();
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
      if (text.indexOf(cause.toString()) < 0) {
        text.append("; caused by ").append(cause);
      }
      cause = cause.getCause();
    }
    return text.toString();
  }

  private static String cut(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most);
  }
}
