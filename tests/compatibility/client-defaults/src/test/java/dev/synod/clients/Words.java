package dev.synod.clients;

import java.time.Duration;

/** Observations as the guide writes them. */
final class Words {

  private Words() {}

  static String sent(int times) {
    return switch (times) {
      case 0 -> "never sent";
      case 1 -> "sent once";
      case 2 -> "sent twice";
      default -> "sent " + times + " times";
    };
  }

  /** Libraries represent the absence of a timeout by null, zero or a negative number. */
  static String time(Duration duration) {
    return duration == null ? "none" : millis(duration.toMillis());
  }

  static String millis(long millis) {
    if (millis <= 0) {
      return "none";
    }
    if (millis > 60_000 && millis % 60_000 == 0) {
      return millis / 60_000 + " min";
    }
    return millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms";
  }
}
