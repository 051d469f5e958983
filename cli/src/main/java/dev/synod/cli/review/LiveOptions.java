package dev.synod.cli.review;

import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code review} for running databases. */
final class LiveOptions {

  @Option(
      names = "--assume",
      paramLabel = "CATEGORY",
      split = ",",
      description =
          "Requirements that review cannot check and that you have verified by other means:"
              + " ${COMPLETION-CANDIDATES}.")
  private List<Unchecked.Subject> assumed = List.of();

  @Option(
      names = "--strict",
      description = "Also exit with status 3 if there are requirements that review cannot check.")
  private boolean strict;

  List<Unchecked.Subject> assumed() {
    return assumed;
  }

  boolean strict() {
    return strict;
  }
}
