package dev.synod.report.html;

import java.util.Locale;

/** Formats text for pages and terminals independently of the default locale. */
public final class Words {

  private Words() {}

  /** Returns an enum constant as lowercase words, such as "single leader" for SINGLE_LEADER. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns the text with its first letter capitalized. */
  public static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** Returns the text with non-breaking spaces replaced by regular spaces. */
  public static String plain(String text) {
    return text.replace('\u00a0', ' ');
  }

  /** Truncates the text to the given length, ending it with an ellipsis if it was longer. */
  public static String shortened(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most - 1).stripTrailing() + "…";
  }

  /** Quotes an argument of a printed command, unless a shell would leave the argument unchanged. */
  public static String forShell(String argument) {
    return argument.matches("[\\w./+:@%,=-]+")
        ? argument
        : "'" + argument.replace("'", "'\\''") + "'";
  }
}
