package dev.synod.design.architecture;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A requirement that the design misses, because none keeps it together with the others.
 *
 * @param requirement its key in the requirements
 * @param reached the value of the design, which comes nearest
 * @param unit of both; {@link #SHARE} for shares of the time
 */
public record Shortfall(String requirement, double asked, double reached, String unit) {

  /** The unit of availability. */
  public static final String SHARE = "share";

  private static final int MOST_DIGITS = 9;

  /** Availability 99.989 %; 99.99 % asked. */
  public String sentence() {
    boolean share = unit.equals(SHARE);
    BigDecimal bound = plain(asked, share);
    BigDecimal value = plain(reached, share);
    RoundingMode worse = value.compareTo(bound) < 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
    int digits = share ? 3 : 1;
    while (digits < MOST_DIGITS && value.setScale(digits, worse).compareTo(bound) == 0) {
      digits++;
    }
    String measure = share ? " %" : " " + unit;
    return "%s%s; %s asked"
        .formatted(subject(), text(value.setScale(digits, worse)) + measure, text(bound) + measure);
  }

  private static BigDecimal plain(double value, boolean share) {
    BigDecimal exact = BigDecimal.valueOf(value);
    return share ? exact.movePointRight(2) : exact;
  }

  private static String text(BigDecimal value) {
    return value.stripTrailingZeros().toPlainString();
  }

  private String subject() {
    return switch (requirement) {
      case "slo.availability" -> "availability ";
      case "slo.read.p99Ms" -> "p99 of reads ";
      case "slo.write.p99Ms" -> "p99 of writes ";
      case "staleness.maxMs" -> "oldest values ";
      case "budget.costPerMonth" -> "cost a month ";
      default -> requirement + " ";
    };
  }
}
