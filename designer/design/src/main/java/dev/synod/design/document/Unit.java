package dev.synod.design.document;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The unit of a key, and the suffixes that a value may have: {@code 2s} for a key in milliseconds
 * is 2,000.
 */
final class Unit {

  /**
   * Digits with or without separators: thousands in groups of three behind commas, dots, blanks,
   * apostrophes or underscores, and a decimal point or comma.
   */
  private static final String NUMBER = "([0-9](?:[0-9.,_' ]*[0-9])?[.]?(?:[eE][-+]?[0-9]+)?)";

  private static final int LONGEST = 64;

  private static final MathContext DIGITS = new MathContext(15);

  private static final Pattern PLAIN = Pattern.compile("[0-9]+([.][0-9]*)?([eE][-+]?[0-9]+)?");
  private static final Pattern GROUPED =
      Pattern.compile("[1-9][0-9]{0,2}([,_' ])[0-9]{3}(\\1[0-9]{3})*([.][0-9]+)?");
  private static final Pattern GROUPED_BY_DOTS =
      Pattern.compile("[1-9][0-9]{0,2}([.][0-9]{3}([.][0-9]{3})+(,[0-9]+)?|[.][0-9]{3},[0-9]+)");
  private static final Pattern DECIMAL_COMMA = Pattern.compile("[0-9]+,[0-9]+");
  private static final Pattern FEW_DECIMALS = Pattern.compile("[0-9]+,[0-9]{1,2}|0,[0-9]+");

  private static final Pattern THOUSANDS_OR_DECIMALS =
      Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");

  private static final Map<String, Double> MULTIPLES = multiples();

  /** A number without a unit. */
  static final Unit NONE = new Unit(Amount.WHOLE, "5000 or 5,000", 1, List.of());

  /** The units by the names that schemas give them. */
  private static final Map<String, Unit> NAMED =
      Map.ofEntries(
          Map.entry("ms", new Unit(Amount.FRACTION, "100, 100ms or 2s", 1, List.of(times()))),
          Map.entry("seconds", new Unit(Amount.FRACTION, "30, 30s or 5min", 1e3, List.of(times()))),
          Map.entry("minutes", new Unit(Amount.FRACTION, "30, 30min or 1h", 6e4, List.of(times()))),
          Map.entry("bytes", new Unit(Amount.WHOLE, "500, 500B or 2kB", 1, List.of(sizes()))),
          Map.entry(
              "gigabytes", new Unit(Amount.WHOLE, "500, 500GB or 2TB", 1e9, List.of(sizes()))),
          Map.entry(
              "per-second",
              new Unit(Amount.WHOLE, "500, 5k or 300/min", 1, List.of(MULTIPLES, rates()))),
          Map.entry("count", new Unit(Amount.WHOLE, "5000, 5,000 or 5k", 1, List.of(MULTIPLES))),
          Map.entry(
              "share", new Unit(Amount.SHARE, "0.9999 or 99.99%", 1, List.of(Map.of("%", 0.01)))),
          Map.entry(
              "ppm", new Unit(Amount.FRACTION, "200 or 200ppm", 1, List.of(Map.of("ppm", 1.0)))),
          Map.entry("dollars", new Unit(Amount.FRACTION, "0.2 or $0.20", 1, List.of(dollars()))),
          Map.entry(
              "times-a-year",
              new Unit(
                  Amount.FRACTION, "2, 3x a year or 1.5x", 1, List.of(Map.of("x", 1.0), aYear()))),
          Map.entry(
              "dollars-a-month",
              new Unit(
                  Amount.WHOLE, "5000, $5,000 or 5k", 1, List.of(MULTIPLES, dollars(), aMonth()))));

  /** What the numbers of a unit usually are, which decides how a comma or a point is read. */
  private enum Amount {
    /** A fraction with three decimals is rare. */
    WHOLE,
    FRACTION,
    /** At most 1, so there are no thousands. */
    SHARE
  }

  private final Amount amount;
  private final String examples;
  private final double size;
  private final List<Map<String, Double>> suffixes;
  private final String text;
  private final Pattern pattern;

  /**
   * @param size the size of the unit, relative to the suffixes
   * @param suffixes the possible suffixes, each at most once and in this order
   */
  private Unit(Amount amount, String examples, double size, List<Map<String, Double>> suffixes) {
    this.amount = amount;
    this.examples = examples;
    this.size = size;
    this.suffixes = suffixes;
    this.text =
        "^[-+]?"
            + (examples.contains("$") ? "[$]?" : "")
            + NUMBER
            + this.suffixes.stream()
                .map(group -> "(?: *(" + alternatives(group) + "))?")
                .collect(Collectors.joining())
            + "$";
    this.pattern = Pattern.compile(text.substring(1, text.length() - 1));
  }

  /** The unit that a schema names. */
  static Unit named(String name) {
    return Objects.requireNonNull(NAMED.get(name), name);
  }

  /**
   * The two meanings of a number whose point or comma may separate thousands or decimals, as in
   * 5.000 reads and 1,250 ms; empty if it has one meaning or none.
   */
  List<String> meanings(String written) {
    Matcher matcher = matcher(written);
    if (!matcher.matches() || !isAmbiguous(matcher)) {
      return List.of();
    }
    String digits = matcher.group(1);
    String decimal = digits.replace(',', '.').replaceFirst("[.]?0+$", "");
    return List.of(
        written.replace(digits, decimal), written.replace(digits, digits.replaceAll("[.,]", "")));
  }

  /**
   * Whole numbers do not have three decimals that end in zero, but thousands, millions and
   * kilobytes may. A point is common in the output of programs, so it separates decimals elsewhere.
   */
  private boolean isAmbiguous(Matcher matcher) {
    String digits = matcher.group(1);
    if (amount == Amount.SHARE || !THOUSANDS_OR_DECIMALS.matcher(digits).matches()) {
      return false;
    }
    return digits.contains(".")
        ? amount == Amount.WHOLE && digits.endsWith("0")
        : amount == Amount.FRACTION || factor(matcher) > size;
  }

  /** Examples of valid values. */
  String examples() {
    return examples;
  }

  /** A pattern for JSON Schema that matches valid values. */
  String jsonPattern() {
    return text;
  }

  /** The value of a text in this unit; null if it is invalid or ambiguous. */
  @Nullable Double read(String written) {
    Matcher matcher = matcher(written);
    if (written.length() > LONGEST || !matcher.matches() || isAmbiguous(matcher)) {
      return null;
    }
    Double number = number(matcher.group(1).strip());
    if (number == null) {
      return null;
    }
    double factor = factor(matcher);
    if (!Double.isFinite(number * factor)) {
      return null;
    }
    // 99.99 % is 0.9999, and not the neighbour that a product of binary fractions may give.
    double value = new BigDecimal(number * factor / size).round(DIGITS).doubleValue();
    return written.strip().startsWith("-") ? -value : value;
  }

  private Matcher matcher(String written) {
    return pattern.matcher(written.strip().replaceAll("[\u00a0\u202f\u2009]", " "));
  }

  /** The product of the suffixes; without any, the size of the unit itself. */
  private double factor(Matcher matcher) {
    if (IntStream.range(0, suffixes.size()).allMatch(i -> matcher.group(2 + i) == null)) {
      return size;
    }
    double factor = 1;
    for (int i = 0; i < suffixes.size(); i++) {
      String suffix = matcher.group(2 + i);
      if (suffix != null) {
        Double exact = suffixes.get(i).get(suffix);
        factor *=
            exact == null
                ? suffixes.get(i).getOrDefault(suffix.toLowerCase(Locale.ROOT), Double.NaN)
                : exact;
      }
    }
    return factor;
  }

  private @Nullable Double number(String digits) {
    if (PLAIN.matcher(digits).matches()) {
      return Double.valueOf(digits);
    }
    Pattern decimal = amount == Amount.WHOLE ? FEW_DECIMALS : DECIMAL_COMMA;
    if (decimal.matcher(digits).matches()) {
      return Double.valueOf(digits.replace(',', '.'));
    }
    if (GROUPED.matcher(digits).matches()) {
      return Double.valueOf(digits.replaceAll("[,_' ]", ""));
    }
    return GROUPED_BY_DOTS.matcher(digits).matches()
        ? Double.valueOf(digits.replace(".", "").replace(',', '.'))
        : null;
  }

  /** Either letter case, except of single letters that multiply: m may be a million or a minute. */
  private static String alternatives(Map<String, Double> suffixes) {
    return suffixes.keySet().stream()
        .sorted(Comparator.comparingInt(String::length).reversed().thenComparing(String::toString))
        .map(suffix -> suffix.equals("M") || suffix.equals("G") ? suffix : anyCase(suffix))
        .collect(Collectors.joining("|"));
  }

  private static String anyCase(String text) {
    return text.codePoints()
        .mapToObj(point -> {
          String letter = Character.toString(point);
          boolean plain = point >= 'a' && point <= 'z';
          return plain ? "[" + letter + letter.toUpperCase(Locale.ROOT) + "]" : letter;
        })
        .collect(Collectors.joining());
  }

  private static Map<String, Double> times() {
    Map<String, Double> times = new LinkedHashMap<>();
    put(times, 1e-3, "us", "µs");
    put(times, 1, "ms", "msec", "millis", "millisecond", "milliseconds");
    put(times, 1e3, "s", "sec", "secs", "second", "seconds");
    put(times, 6e4, "m", "min", "mins", "minute", "minutes");
    put(times, 3.6e6, "h", "hr", "hrs", "hour", "hours");
    put(times, 8.64e7, "d", "day", "days");
    return times;
  }

  private static Map<String, Double> sizes() {
    Map<String, Double> sizes = new LinkedHashMap<>();
    put(sizes, 1, "b", "byte", "bytes");
    put(sizes, 1e3, "k", "kb");
    put(sizes, 1e6, "m", "mb");
    put(sizes, 1e9, "g", "gb");
    put(sizes, 1e12, "t", "tb");
    put(sizes, 0x1p10, "ki", "kib");
    put(sizes, 0x1p20, "mi", "mib");
    put(sizes, 0x1p30, "gi", "gib");
    put(sizes, 0x1p40, "ti", "tib");
    return sizes;
  }

  private static Map<String, Double> multiples() {
    Map<String, Double> multiples = new LinkedHashMap<>();
    put(multiples, 1e3, "k", "thousand");
    put(multiples, 1e6, "M", "million");
    put(multiples, 1e9, "G", "billion");
    return multiples;
  }

  private static Map<String, Double> rates() {
    Map<String, Double> rates = new LinkedHashMap<>();
    put(rates, 1, "/s", "/sec", "/second", "per second", "a second", "rps", "qps", "tps", "ops/s");
    put(rates, 1.0 / 60, "/min", "/minute", "per minute", "a minute");
    put(rates, 1.0 / 3600, "/h", "/hour", "per hour", "an hour");
    put(rates, 1.0 / 86400, "/d", "/day", "per day", "a day");
    return rates;
  }

  private static Map<String, Double> dollars() {
    return Map.of("usd", 1.0, "dollars", 1.0);
  }

  private static Map<String, Double> aYear() {
    return Map.of("/year", 1.0, "a year", 1.0, "per year", 1.0);
  }

  private static Map<String, Double> aMonth() {
    return Map.of("/month", 1.0, "a month", 1.0, "per month", 1.0);
  }

  private static void put(Map<String, Double> suffixes, double factor, String... names) {
    for (String name : names) {
      suffixes.put(name, factor);
    }
  }
}
