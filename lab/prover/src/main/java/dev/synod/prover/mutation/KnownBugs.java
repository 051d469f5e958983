package dev.synod.prover.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/**
 * How many of the known bugs of a protocol or pattern a campaign finds. The figures were measured
 * from seed 0 with the usual options, and are in the resource {@value #FILE}.
 *
 * @param found how many the seeds find at least: a bug that no measured seed found does not count
 * @param known how many there are, without those that are equivalent to the original or need
 *     another store than the usual one
 */
public record KnownBugs(long found, long known) {

  static final String FILE = "/mutants/seeds-needed.properties";

  /** The value for a bug that the measurement did not find. */
  static final String MORE = "more";

  /** For a number of seeds; empty if the protocol or pattern has no measured bugs. */
  public static Optional<KnownBugs> foundBy(long seeds, String target) {
    Properties measured = measured();
    List<String> needed =
        measured.stringPropertyNames().stream()
            .filter(bug -> bug.startsWith(target + "."))
            .map(measured::getProperty)
            .toList();
    long found =
        needed.stream().filter(each -> !each.equals(MORE) && Long.parseLong(each) <= seeds).count();
    return needed.isEmpty() ? Optional.empty() : Optional.of(new KnownBugs(found, needed.size()));
  }

  /** The number of seeds that each bug needs, by {@code target.id}. */
  static Properties measured() {
    Properties measured = new Properties();
    try (InputStream file = KnownBugs.class.getResourceAsStream(FILE)) {
      measured.load(Objects.requireNonNull(file, FILE));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return measured;
  }
}
