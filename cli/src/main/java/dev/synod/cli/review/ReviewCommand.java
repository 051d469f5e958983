package dev.synod.cli.review;

import dev.synod.cli.database.DatabaseAddress;
import dev.synod.cli.database.DatabaseConnection;
import dev.synod.cli.database.DatabaseList;
import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.review.discovery.Discovery;
import dev.synod.review.findings.Finding.Level;
import dev.synod.review.findings.Report;
import dev.synod.review.findings.Settings;
import dev.synod.review.source.Documents;
import dev.synod.review.source.Inventory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code review} command. */
@Command(
    name = "review",
    description = "Checks infrastructure files and running databases for data loss and downtime.",
    footer = {
      "",
      "Exit status: 0 no violation found, 1 a requirement is violated or something is failing,",
      "2 invalid input or an unreachable database, 3 a requirement could not be checked.",
    })
public final class ReviewCommand implements Callable<Integer> {

  private static final Set<Unchecked.Subject> CHECKED_IN_FILES =
      EnumSet.of(Unchecked.Subject.ZONES, Unchecked.Subject.REGIONS, Unchecked.Subject.FAILOVER);

  private static final List<String> NO_REQUIREMENTS =
      List.of("No requirements were given, so risks do not count as violations.");

  private enum Format {
    TEXT,
    JSON,
    SARIF,
    MARKDOWN
  }

  private final Terminal terminal;
  private final Interrupt interrupt;
  private final Map<String, String> environment;

  @Parameters(
      paramLabel = "PATH",
      description =
          "Terraform plans, Kubernetes manifests, Compose files, Spring configuration, directories"
              + " to search for them, database URLs, or a directory created by init --from"
              + " (default: the current directory).")
  private List<String> arguments = List.of("");

  @Option(
      names = "--requirements",
      paramLabel = "FILE",
      description = "Requirements to check (default: requirements.yaml in the directory, if any).")
  private @Nullable Path requirementsFile;

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description = "Accepted findings and other settings (default: synod-review.yaml, if any).")
  private @Nullable Path settingsFile;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "text (default), json, sarif or markdown.")
  private Format format = Format.TEXT;

  @Option(names = "--json", description = "Same as --format json.")
  private boolean json;

  @Option(
      names = "--fail-on-risk",
      description = "Also exit with status 1 if a risk has not been accepted.")
  private boolean failOnRisk;

  @Mixin private LiveOptions live = new LiveOptions();

  public ReviewCommand(Terminal terminal, Interrupt interrupt, Map<String, String> environment) {
    this.terminal = terminal;
    this.interrupt = interrupt;
    this.environment = environment;
  }

  @Override
  public Integer call() throws DocumentException {
    if (json && format != Format.TEXT && format != Format.JSON) {
      throw new BadInputException("--json cannot be combined with another --format");
    }
    return arguments.stream().anyMatch(each -> isAddress(each) || DatabaseList.isIn(Path.of(each)))
        ? reviewDatabases()
        : reviewFiles();
  }

  private static boolean isAddress(String argument) {
    return DatabaseAddress.resembles(argument) && !Files.exists(Path.of(argument));
  }

  private Map<DatabaseAddress, String> addresses() {
    Map<DatabaseAddress, String> addresses = new LinkedHashMap<>();
    for (String each : arguments) {
      if (isAddress(each)) {
        addresses.put(DatabaseAddress.of("review", each), "");
      } else if (arguments.size() == 1) {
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

  private int reviewDatabases() throws DocumentException {
    Map<DatabaseAddress, String> addresses = addresses();
    Settings settings = settings();
    Requirements requirements = requirements();
    LiveReview review =
        LiveReview.read(
            addresses,
            requirements == null ? List.of() : requirements.dataClasses(),
            new DatabaseConnection(terminal, interrupt, environment),
            interrupt);
    if (review == null) {
      return ExitStatus.INTERRUPTED;
    }
    if (review.servers().isEmpty()) {
      review.requireAllReached();
    }
    List<Unchecked> unchecked =
        requirements == null ? List.of() : Unchecked.of(requirements, review.schemas());
    Report report = review.report(settings, live.assumed(), LocalDate.now(ZoneOffset.UTC));
    print(
        report
            .withNotes(requirements == null ? NO_REQUIREMENTS : live.notes(unchecked))
            .withNotes(
                isAddress(arguments.getFirst())
                    ? List.of()
                    : List.of(
                        "Infrastructure files were not read. To review them, pass their paths."))
            .withNotes(live.writeAlerts(review, terminal))
            .withNotes(LiveReview.nextStep(report)));
    review.requireAllReached();
    return status(report, failOnRisk, live.leavesUnknown(unchecked));
  }

  private int reviewFiles() throws DocumentException {
    if (live.wantsAlerts()) {
      throw new BadInputException(
          "--alerts needs a running database: a URL, or a directory created by init --from");
    }
    List<Path> paths = arguments.stream().map(Path::of).toList();
    Settings settings = settings();
    Requirements requirements = requirements();
    Discovery.Result found =
        Discovery.of(
            paths, path -> settings.excluded().stream().anyMatch(glob -> glob.matches(path)));
    if (found.reviewedFiles() == 0) {
      throw nothingToReview(found.inventory());
    }
    List<Unchecked> unchecked = requirements == null ? List.of() : unchecked(requirements);
    Report report =
        Report.of(
                found.inventory(),
                requirements == null ? List.of() : requirements.dataClasses(),
                settings,
                LocalDate.now(ZoneOffset.UTC))
            .withNotes(requirements == null ? NO_REQUIREMENTS : List.of())
            .withNotes(notes(found, unchecked));
    print(report);
    boolean incomplete =
        unchecked.stream().anyMatch(each -> !live.assumed().contains(each.subject()))
            || !report.open(Level.UNKNOWN).isEmpty()
            || !report.skipped().isEmpty();
    boolean allSkipped = report.stores().isEmpty() && !report.skipped().isEmpty();
    return status(report, failOnRisk, allSkipped || (live.strict() && incomplete));
  }

  private void print(Report report) {
    switch (json ? Format.JSON : format) {
      case TEXT -> new ReportText(terminal).print(report);
      case JSON -> terminal.line(Json.text(ReportJson.of(report)));
      case SARIF -> terminal.line(Json.text(ReportSarif.of(report)));
      case MARKDOWN -> ReportMarkdown.of(report).lines().forEach(terminal::line);
    }
  }

  private Settings settings() throws DocumentException {
    Optional<Path> file =
        Optional.ofNullable(settingsFile)
            .or(() -> single(inDirectories(Settings.FILE), "--settings"))
            .or(() -> Optional.of(Path.of(Settings.FILE)).filter(Files::exists));
    return file.isPresent() ? Settings.read(file.get()) : Settings.NONE;
  }

  private @Nullable Requirements requirements() throws DocumentException {
    if (requirementsFile != null) {
      return RequirementsReader.read(requirementsFile);
    }
    // A nightly job must not start to pass because its requirements have disappeared.
    if (DatabaseList.isIn(Path.of(arguments.getFirst()))) {
      return RequirementsReader.read(Path.of(arguments.getFirst(), "requirements.yaml"));
    }
    List<Path> files = new ArrayList<>();
    for (Path file : inDirectories("requirements.yaml")) {
      // Helm and Ansible have files of the same name.
      if (Documents.text(file).contains("dataClasses")) {
        files.add(file);
      }
    }
    Optional<Path> file = single(files, "--requirements");
    return file.isPresent() ? RequirementsReader.read(file.get()) : null;
  }

  private List<Path> inDirectories(String name) {
    return arguments.stream().map(each -> Path.of(each, name)).filter(Files::exists).toList();
  }

  private static Optional<Path> single(List<Path> files, String option) {
    if (files.size() > 1) {
      throw new BadInputException(
          "found %s and %s; select one with %s".formatted(files.get(0), files.get(1), option));
    }
    return files.stream().findFirst();
  }

  private static List<Unchecked> unchecked(Requirements requirements) {
    boolean byzantine =
        requirements.dataClasses().stream()
            .flatMap(data -> Stream.ofNullable(data.durability()))
            .anyMatch(durability -> Objects.requireNonNullElse(durability.byzantine(), 0) > 0);
    return Unchecked.of(requirements, List.of()).stream()
        .filter(each ->
            each.subject() == Unchecked.Subject.NODES
                ? byzantine
                : !CHECKED_IN_FILES.contains(each.subject()))
        .toList();
  }

  private List<String> notes(Discovery.Result found, List<Unchecked> unchecked) {
    List<String> notes = new ArrayList<>();
    for (Unchecked each : unchecked) {
      notes.add(
          "%s (%s): %s."
              .formatted(
                  live.assumed().contains(each.subject()) ? "Assumed" : "Not checked",
                  each.subject(),
                  each.subject().claim()));
    }
    notes.add(
        "Read "
            + Formatting.count(found.reviewedFiles(), "file")
            + (found.otherFiles() == 0
                ? ""
                : ", and ignored " + Formatting.count(found.otherFiles(), "unrelated file"))
            + ". Backups and settings that are defined elsewhere were not considered.");
    return notes;
  }

  private static BadInputException nothingToReview(Inventory inventory) {
    return new BadInputException(
        "found no Terraform plan, Kubernetes manifest, Compose file, Spring configuration or"
            + " databases.txt to review"
            + inventory.skipped().stream()
                .limit(DocumentException.MOST_NAMED)
                .map(each -> ". Skipped " + each.location() + ": " + each.reason())
                .collect(Collectors.joining()));
  }

  static int status(Report report, boolean failOnRisk, boolean incomplete) {
    Predicate<Level> open = level -> !report.open(level).isEmpty();
    if (Stream.of(Level.values()).filter(Level::isError).anyMatch(open)
        || (failOnRisk && open.test(Level.RISK))) {
      return ExitStatus.VIOLATED;
    }

    return open.test(Level.UNVERIFIED) || incomplete ? ExitStatus.UNKNOWN : ExitStatus.DONE;
  }
}
