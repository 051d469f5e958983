package dev.synod.cli.hunt;

import dev.synod.driver.report.HuntResult;
import dev.synod.findings.Credentials;
import dev.synod.junit.hunt.result.Entry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The Spring tests that have not run. */
final class UnrunTests {

  private static final String LEFT_OUT =
      "The build leaves them out, or they are disabled. Name them with --tests, or pass the profile"
          + " or property that enables them after --.";

  private UnrunTests() {}

  /** Returns an entry for each of the classes that a complete build has said nothing about. */
  static List<Entry.NotRun> among(List<String> classes, List<Entry> entries) {
    Set<String> seen = new HashSet<>();
    for (Entry entry : entries) {
      if (entry instanceof Entry.TestEnded ended) {
        seen.add(HuntResult.outerClassOf(ended.test()));
      } else if (entry instanceof Entry.NotRun spared) {
        seen.add(HuntResult.outerClassOf(spared.testClass()));
      } else if (entry instanceof Entry.Omitted omitted) {
        seen.add(HuntResult.outerClassOf(omitted.subject()));
      }
    }
    return classes.stream()
        .filter(name -> !seen.contains(name))
        .map(name -> new Entry.NotRun(name, LEFT_OUT))
        .toList();
  }

  /** Returns the error message of a hunt that has nothing to try because its tests had no clone. */
  static Optional<String> obstacle(List<Entry> entries) {
    String reasons =
        entries.stream()
            .filter(Entry.NotRun.class::isInstance)
            .map(entry -> Credentials.masked(((Entry.NotRun) entry).reason()))
            .distinct()
            .collect(Collectors.joining(" "));
    if (reasons.isEmpty() || entries.stream().anyMatch(Entry.Planned.class::isInstance)) {
      return Optional.empty();
    }
    return Optional.of(
        "the tests were not run, to protect their database. "
            + reasons
            + " Properties and profiles go after --, such as -- -Dspring.profiles.active=test.");
  }
}
