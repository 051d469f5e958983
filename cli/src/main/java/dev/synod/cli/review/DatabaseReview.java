package dev.synod.cli.review;

import dev.synod.cli.database.DatabaseAddress;
import dev.synod.cli.database.DatabaseConnection;
import dev.synod.cli.database.DatabaseList;
import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.engines.store.Location;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.review.findings.Settings;
import dev.synod.review.live.LiveReview;
import dev.synod.review.live.ReviewedServer;
import dev.synod.review.source.Inventory.Skipped;
import dev.synod.review.verdict.Gate;
import dev.synod.review.verdict.Reviewed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs {@code review} on running databases. */
record DatabaseReview(ReviewOptions options, LiveOptions live, Terminal terminal) {

  /** Whether an argument is a database URL, or a directory that lists some. */
  static boolean appliesTo(String argument) {
    return isAddress(argument) || DatabaseList.isIn(Path.of(argument));
  }

  private static boolean isAddress(String argument) {
    return DatabaseAddress.resembles(argument) && !Files.exists(Path.of(argument));
  }

  private Map<DatabaseAddress, String> addresses() {
    Map<DatabaseAddress, String> addresses = new LinkedHashMap<>();
    for (String each : options.arguments()) {
      if (isAddress(each)) {
        addresses.put(DatabaseAddress.of("review", each), "");
      } else if (options.arguments().size() == 1) {
        DatabaseList.read(Path.of(each))
            .forEach(
                address -> addresses.put(address, Path.of(each, DatabaseList.FILE).toString()));
      } else {
        throw new BadInputException(
            "a review of running databases takes either URLs or one directory. Review files"
                + " separately");
      }
    }
    return addresses;
  }

  int run(Interrupt interrupt, Map<String, String> environment) throws DocumentException {
    Gate gate = options.gate(live);
    if (options.since().isPresent()) {
      throw new BadInputException(
          "--since compares files in Git; omit it to review a running database");
    }
    if (gate.failOnSuspicion()) {
      throw new BadInputException("--fail-on-suspicion needs source files, not a running database");
    }
    Map<DatabaseAddress, String> addresses = addresses();
    Settings settings = options.settings();
    Requirements requirements = options.requirements();
    LiveReview review =
        read(
            addresses,
            requirements == null ? List.of() : requirements.dataClasses(),
            new DatabaseConnection(terminal, interrupt, environment),
            interrupt);
    if (review == null) {
      return ExitStatus.INTERRUPTED;
    }
    Reviewed reviewed = review.judge(settings, requirements, gate, LocalDate.now(ZoneOffset.UTC));
    options.print(
        terminal,
        reviewed
            .report()
            .withNotes(
                isAddress(options.arguments().getFirst())
                    ? List.of()
                    : List.of(
                        "Infrastructure files were not read. To review them, pass their paths."))
            .withNotes(live.writeAlerts(review, terminal))
            .withNotes(LiveReview.nextStep(reviewed.report())),
        false);
    requireAllReached(review.unreachable());
    return ReviewOptions.status(reviewed, gate);
  }

  /**
   * Reads the servers; null after an interrupt.
   *
   * @param addresses each with the file that lists it, which is empty for an argument
   */
  static @Nullable LiveReview read(
      Map<DatabaseAddress, String> addresses,
      List<DataClass> classes,
      DatabaseConnection connection,
      Interrupt interrupt) {
    boolean needsTables =
        addresses.size() > 1 || classes.stream().anyMatch(each -> !each.invariants().isEmpty());
    List<ReviewedServer> servers = new ArrayList<>();
    List<Skipped> unreachable = new ArrayList<>();
    for (Map.Entry<DatabaseAddress, String> each : addresses.entrySet()) {
      DatabaseAddress address = each.getKey();
      Location location =
          new Location(
              each.getValue(),
              0,
              address.toString().replaceFirst("^jdbc:", "").replaceFirst("//[^/]*@", "//"));
      try (Inspection inspection = connection.open(address)) {
        if (inspection == null || interrupt.requested()) {
          return null;
        }
        servers.add(LiveReview.read(location, inspection, needsTables));
      } catch (InspectionException failure) {
        unreachable.add(new Skipped(location, address + ": " + failure.getMessage()));
      } catch (BadInputException unreadable) {
        unreachable.add(new Skipped(location, String.valueOf(unreadable.getMessage())));
      }
    }
    if (servers.isEmpty()) {
      requireAllReached(unreachable);
    }
    return new LiveReview(servers, unreachable, classes);
  }

  private static void requireAllReached(List<Skipped> unreachable) {
    if (!unreachable.isEmpty()) {
      throw new BadInputException(
          unreachable.stream().map(Skipped::reason).collect(Collectors.joining("; ")));
    }
  }
}
