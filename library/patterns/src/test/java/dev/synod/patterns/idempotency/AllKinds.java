package dev.synod.patterns.idempotency;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A record with a component of each type that a {@link ResultCodec} of records takes. */
record AllKinds(
    boolean truth,
    int small,
    long large,
    double real,
    @Nullable Boolean boxedTruth,
    @Nullable Integer boxedSmall,
    @Nullable Long boxedLarge,
    @Nullable Double boxedReal,
    @Nullable String text,
    @Nullable BigDecimal amount,
    @Nullable Instant instant,
    @Nullable LocalDate day,
    @Nullable Duration length,
    @Nullable Kind kind,
    @Nullable Part part,
    @Nullable List<@Nullable Part> parts,
    @Nullable List<@Nullable List<@Nullable Long>> numbers) {

  /** One constant is of a class of its own. */
  enum Kind {
    PLAIN,
    SPECIAL {
      @Override
      public String toString() {
        return "not its name";
      }
    }
  }

  /** A record within. */
  record Part(@Nullable String name, @Nullable List<@Nullable Instant> instants) {}

  private static final List<Double> REALS =
      List.of(0.0, -0.0, Double.NaN, Double.MIN_VALUE, Double.NEGATIVE_INFINITY);
  private static final List<Instant> INSTANTS = List.of(Instant.MIN, Instant.MAX, Instant.EPOCH);
  private static final List<LocalDate> DAYS = List.of(LocalDate.MIN, LocalDate.MAX);

  /** One that is drawn, with what is at the edges more often than not. */
  static AllKinds of(SplittableRandom random) {
    return new AllKinds(
        random.nextBoolean(),
        (int) number(random),
        number(random),
        real(random),
        maybe(random, random::nextBoolean),
        maybe(random, () -> (int) number(random)),
        maybe(random, () -> number(random)),
        maybe(random, () -> real(random)),
        maybe(random, () -> text(random)),
        maybe(random, () -> amount(random)),
        maybe(random, () -> instant(random)),
        maybe(random, () -> day(random)),
        maybe(random, () -> Duration.ofSeconds(number(random), random.nextInt(1_000_000_000))),
        maybe(random, () -> Kind.values()[random.nextInt(2)]),
        maybe(random, () -> part(random)),
        maybe(random, () -> list(random, () -> part(random))),
        maybe(random, () -> list(random, () -> list(random, () -> number(random)))));
  }

  private static <T> @Nullable T maybe(SplittableRandom random, Supplier<T> value) {
    return random.nextInt(4) == 0 ? null : value.get();
  }

  private static <T> List<@Nullable T> list(SplittableRandom random, Supplier<T> element) {
    List<@Nullable T> list = new ArrayList<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      list.add(maybe(random, element));
    }
    return list;
  }

  /** Of any size, and the greatest and least too. */
  private static long number(SplittableRandom random) {
    long any = random.nextLong() >> random.nextInt(64);
    return random.nextInt(8) == 0 ? Long.MAX_VALUE ^ (any >> 63) : any;
  }

  private static double real(SplittableRandom random) {
    return random.nextBoolean()
        ? REALS.get(random.nextInt(REALS.size()))
        : random.nextDouble(-1e9, 1e9);
  }

  private static String text(SplittableRandom random) {
    return "h\0\u00e4\ud83c\udfa9\t'".repeat(random.nextInt(4));
  }

  private static BigDecimal amount(SplittableRandom random) {
    BigInteger digits = BigInteger.valueOf(number(random)).pow(random.nextInt(4));
    return new BigDecimal(digits, random.nextInt(-50, 50));
  }

  private static Instant instant(SplittableRandom random) {
    return random.nextBoolean()
        ? INSTANTS.get(random.nextInt(INSTANTS.size()))
        : Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
  }

  private static LocalDate day(SplittableRandom random) {
    return random.nextBoolean()
        ? DAYS.get(random.nextInt(DAYS.size()))
        : LocalDate.ofEpochDay(random.nextInt(-1_000_000, 1_000_000));
  }

  private static Part part(SplittableRandom random) {
    return new Part(
        maybe(random, () -> text(random)),
        maybe(random, () -> list(random, () -> instant(random))));
  }
}
