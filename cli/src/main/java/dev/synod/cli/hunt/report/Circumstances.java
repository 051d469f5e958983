package dev.synod.cli.hunt.report;

import dev.synod.design.architecture.Formatting;
import dev.synod.junit.hunt.result.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sentences about the conditions of a hunt that limit what its result means. */
final class Circumstances {

  private static final int MOST_CLASSES = 5;

  /** How a build file names the driver of an engine, if not by the engine's name. */
  private static final Map<String, String> ARTIFACTS =
      Map.of("SQL Server", "mssql|sqlserver", "Oracle", "ojdbc|oracle\\.database");

  private Circumstances() {}

  /** Says how the databases of the tests may differ from that in production. */
  static List<String> ofDatabases(HuntResult result, Sources sources) {
    List<Entry.Schema> schemas = result.all(Entry.Schema.class);
    Map<String, Boolean> generated = new LinkedHashMap<>();
    schemas.forEach(each -> generated.merge(each.engine(), each.byHibernate(), Boolean::logicalOr));
    List<String> notes = new ArrayList<>();
    generated.forEach((engine, byHibernate) ->
        notes.add(
            "The trials use "
                + engine
                + (byHibernate ? ", with a schema that Hibernate generated or updated." : ".")));
    if (schemas.stream().anyMatch(Entry.Schema::unusedMigrations)) {
      notes.add("The project has migrations that the tests do not run.");
    }
    List<String> drivers =
        schemas.stream().flatMap(each -> each.otherEngines().stream()).distinct().toList();
    List<String> declared = drivers.stream().filter(each -> isDeclared(each, sources)).toList();
    if (!declared.isEmpty()) {
      notes.add(
          "The project also has a driver for %s, whose locks and isolation differ."
              .formatted(Formatting.list(declared)));
    } else if (!drivers.isEmpty()) {
      notes.add(
          ("A library brings a driver for %s. If production uses such a database, its locks and"
                  + " isolation differ.")
              .formatted(Formatting.list(drivers)));
    }
    return notes;
  }

  private static boolean isDeclared(String engine, Sources sources) {
    String words = ARTIFACTS.getOrDefault(engine, Pattern.quote(engine));
    return sources.buildMentions(Pattern.compile(words, Pattern.CASE_INSENSITIVE));
  }

  /** Names the code that the trials may have run against the real world. */
  static List<String> ofUnsimulatedCode(HuntResult result) {
    if (result.all(Entry.Planned.class).isEmpty()) {
      return List.of();
    }
    Map<Entry.Access, Set<String>> classes = new TreeMap<>();
    for (Entry.Unsimulated each : result.all(Entry.Unsimulated.class)) {
      classes.computeIfAbsent(each.access(), unused -> new TreeSet<>()).addAll(each.classes());
    }
    List<String> notes = new ArrayList<>();
    classes.forEach((access, names) -> notes.add(warning(access).formatted(shortened(names))));
    return notes;
  }

  private static String warning(Entry.Access access) {
    return switch (access) {
      case FILES ->
          "The application writes or deletes files (%s). A trial that runs this code changes the"
              + " real files in each run, and neither restores nor compares them.";
      case LATE_TEMPLATE ->
          "The application creates a RabbitMQ or JMS template on demand (%s), which trials may not"
              + " replace. A message can then reach the real broker, and is not compared.";
      case ASYNCHRONOUS_CLIENT ->
          "The application has a client with its own I/O threads, such as that of gRPC (%s). Unless"
              + " the tests replace it, trials can send real requests, which are not compared.";
    };
  }

  private static String shortened(Set<String> names) {
    String first = names.stream().limit(MOST_CLASSES).collect(Collectors.joining(", "));
    int more = names.size() - MOST_CLASSES;
    return more > 0 ? first + " and " + more + " more" : first;
  }

  /** Says so if contexts that closed early took time that other work then lacked. */
  static Optional<String> ofClosedContexts(HuntResult result) {
    List<Entry.Closed> closed = result.all(Entry.Closed.class);
    long millis = closed.stream().mapToLong(Entry.Closed::millis).sum();
    boolean lacksTime = result.end() == HuntResult.End.OUT_OF_TIME || !result.pending().isEmpty();
    if (!lacksTime || result.isAborted() || millis * 10 < result.budget().toMillis()) {
      return Optional.empty();
    }
    return Optional.of(
        ("Spring closed %s early, as after @DirtiesContext. Their trials could not wait for more"
                + " promising ones, and took %s of the budget.")
            .formatted(
                Formatting.count(closed.size(), "context"), Formatting.duration(millis / 1000.0)));
  }
}
