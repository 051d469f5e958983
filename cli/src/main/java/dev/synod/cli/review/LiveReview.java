package dev.synod.cli.review;

import dev.synod.cli.database.DatabaseAddress;
import dev.synod.cli.database.DatabaseConnection;
import dev.synod.cli.database.DatabaseList;
import dev.synod.cli.review.Review.Entry;
import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.sql.Names;
import dev.synod.report.html.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The review of running databases. */
final class LiveReview {

  private static final Schema NO_SCHEMA = new Schema(List.of(), List.of(), List.of(), List.of());

  private final Terminal terminal;
  private final Interrupt interrupt;
  private final Map<String, String> environment;
  private final LiveOptions options;

  LiveReview(
      Terminal terminal,
      Interrupt interrupt,
      Map<String, String> environment,
      LiveOptions options) {
    this.terminal = terminal;
    this.interrupt = interrupt;
    this.environment = environment;
    this.options = options;
  }

  /** Reviews the databases that a directory lists, and returns the exit status. */
  int run(Path folder) throws DocumentException {
    List<DatabaseAddress> addresses = DatabaseList.read(folder);
    Requirements requirements = RequirementsReader.read(folder.resolve("requirements.yaml"));
    DatabaseConnection connection = new DatabaseConnection(terminal, interrupt, environment);
    List<String> failures = new ArrayList<>();
    List<ReviewedServer> servers = new ArrayList<>();
    for (DatabaseAddress address : addresses) {
      try (Inspection inspection = connection.open(address)) {
        if (inspection == null || interrupt.requested()) {
          return ExitStatus.INTERRUPTED;
        }
        servers.add(read(address, inspection, addresses.size() > 1, requirements));
      } catch (InspectionException failure) {
        failures.add("%s: %s".formatted(address, failure.getMessage()));
      } catch (BadInputException unreadable) {
        // A server that is down must not prevent the review of the others.
        failures.add(String.valueOf(unreadable.getMessage()));
      }
    }
    int worst = ExitStatus.DONE;
    for (ReviewedServer server : servers) {
      Review review = server.review(servers, requirements.dataClasses());
      terminal.line(server.title());
      print(review);
      worst = worse(worst, review.status());
    }
    if (!servers.isEmpty()) {
      List<Schema> schemas = servers.stream().map(ReviewedServer::schema).toList();
      worst = worse(worst, printUnchecked(Unchecked.of(requirements, schemas), requirements));
    }
    if (!failures.isEmpty()) {
      throw new BadInputException(String.join("\n", failures));
    }
    return worst;
  }

  private static ReviewedServer read(
      DatabaseAddress address, Inspection inspection, boolean several, Requirements requirements) {
    String title = "%s: %s %s".formatted(address, inspection.engine(), inspection.version());
    List<Finding> findings = inspection.findings();
    boolean invariants =
        requirements.dataClasses().stream().anyMatch(each -> !each.invariants().isEmpty());
    return new ReviewedServer(
        title,
        several ? inspection.system() : "",
        several || invariants ? schema(inspection) : NO_SCHEMA,
        findings);
  }

  /** Without its tables, a server is judged by the requirements of all data. */
  private static Schema schema(Inspection inspection) {
    try {
      return inspection.schema();
    } catch (InspectionException unknown) {
      return NO_SCHEMA;
    }
  }

  /**
   * Returns the exit status. Nearly every file has requirements that no setting can establish, so
   * they fail a nightly job only on request. Tolerating several failed nodes is the exception: the
   * checks that passed cover one, and data would be lost.
   */
  private int printUnchecked(List<Unchecked> all, Requirements requirements) {
    Map<Boolean, List<Unchecked>> byAssumption =
        all.stream()
            .collect(Collectors.partitioningBy(each -> options.assumed().contains(each.subject())));
    List<Unchecked> open = byAssumption.getOrDefault(false, List.of());
    print("Assumed, not checked", byAssumption.getOrDefault(true, List.of()), requirements);
    print("Requirements that review cannot check", open, requirements);
    terminal.line("Out of scope: settings that clients override per session, and the settings");
    terminal.line("and replication filters of replicas that are not listed in databases.txt.");
    if (open.stream()
        .noneMatch(each -> options.strict() || each.subject() == Unchecked.Subject.NODES)) {
      return ExitStatus.DONE;
    }
    terminal.line("Once you have verified these requirements by other means, rerun with:");
    terminal.line(
        all.stream()
            .map(each -> each.subject().toString())
            .collect(Collectors.joining(",", "  --assume ", "")));
    return ExitStatus.UNKNOWN;
  }

  private void print(String heading, List<Unchecked> unchecked, Requirements requirements) {
    if (unchecked.isEmpty()) {
      return;
    }
    List<String> classes = requirements.dataClasses().stream().map(DataClass::id).toList();
    terminal.heading(heading);
    terminal.table(
        "",
        Table.onlyPrinted(unchecked)
            .words("Category", each -> each.subject().toString())
            .words("What to verify", each -> each.subject().claim())
            .words(
                "Required by",
                each ->
                    classes.size() > 1 && each.ids().equals(classes)
                        ? "all data classes"
                        : Names.some(each.ids())));
    terminal.line("");
  }

  /** A violated requirement outweighs an unknown verdict. */
  private static int worse(int one, int other) {
    return one == ExitStatus.VIOLATED || other == ExitStatus.VIOLATED
        ? ExitStatus.VIOLATED
        : Math.max(one, other);
  }

  private void print(Review review) {
    print(review, "Failing now or soon", review.failing());
    print(review, "Violated requirements", review.violations());
    print(review, "Other findings", review.others(Outcome.FOUND));
    print(review, "Inconclusive checks", review.others(Outcome.UNKNOWN));
    List<Entry> none = review.others(Outcome.NONE);
    if (!none.isEmpty()) {
      terminal.line("");
      terminal.line("Passed checks: " + none.size());
    }
    terminal.line("");
  }

  private void print(Review review, String heading, List<Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    terminal.line("");
    terminal.heading(heading);
    terminal.table(
        "",
        causes(review, entries)
            .words("Alert condition", entry -> entry.finding().threshold())
            .words("Remedy", entry -> entry.finding().mend()));
  }

  private static Table<Entry> causes(Review review, List<Entry> entries) {
    return Table.onlyPrinted(entries)
        .words("Risk", entry -> cause(review, entry))
        .words("Observed", entry -> entry.finding().measured());
  }

  private static String cause(Review review, Entry entry) {
    Finding finding = entry.finding();
    // A finding about a rule names its tables itself.
    if (!entry.isViolation() || finding.danger() == Finding.Danger.RULE) {
      return finding.cause();
    }
    boolean all = entry.classes().size() > 1 && entry.classes().size() == review.classes();
    return finding.cause()
        + " ("
        + (all ? "all data classes" : String.join(", ", entry.classes()))
        + ")";
  }
}
