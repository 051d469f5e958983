package dev.synod.cli.design;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.Questions;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.clouds.CloudRegion;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.workload.LikelyRule;
import dev.synod.inspection.workload.Meaning;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Asks what the tables of a database mean, which no counter shows. */
record MeaningQuestions(Questions questions, List<Schema> schemas) {

  /** Further rules become comments in the file. */
  private static final int MOST_RULES = 8;

  Set<String> disposable() throws IOException {
    return tables(
        "Which tables may be lost entirely",
        schemas.stream().flatMap(each -> Meaning.likelyDisposable(each.tables()).stream()).toList(),
        "none");
  }

  Meaning meaning(List<String> regions) throws IOException {
    List<String> likely =
        schemas.stream()
            .flatMap(each -> Meaning.likelyPersonal(each).stream())
            .map(Schema.Column::table)
            .distinct()
            .toList();
    Set<String> personal =
        tables("Which tables hold personal data", likely, likely.isEmpty() ? "none" : "suggested");
    List<String> areas =
        RegionNames.named(regions, null).stream().map(CloudRegion::area).distinct().toList();
    Optional<String> jurisdiction =
        personal.isEmpty()
            ? Optional.empty()
            : questions.ask(
                "In which jurisdiction must personal data stay, such as %s?"
                    .formatted(areas.isEmpty() ? "EU" : areas.getFirst()),
                "any",
                answer -> jurisdiction(answer, areas));
    Map<LikelyRule, Boolean> rules = new LinkedHashMap<>();
    for (LikelyRule rule :
        schemas.stream().flatMap(each -> LikelyRule.of(each).stream()).limit(MOST_RULES).toList()) {
      questions
          .ask(
              Terminal.printable(
                  "No constraint ensures that %s. Must it hold (yes, no)?"
                      .formatted(rule.statement())),
              "unknown",
              MeaningQuestions::yes)
          .ifPresent(holds -> rules.put(rule, holds));
    }
    return new Meaning(personal, jurisdiction.orElse(null), rules);
  }

  private Set<String> tables(String question, List<String> suggested, String usual)
      throws IOException {
    List<String> all =
        schemas.stream().flatMap(each -> each.tables().stream()).map(Schema.Table::name).toList();
    String hint = suggested.isEmpty() ? "" : " (suggested: %s)".formatted(Names.some(suggested));
    return all.isEmpty()
        ? Set.of()
        : questions.ask(
            Terminal.printable(question + hint + "?"),
            usual,
            answer -> answer.equals("suggested") ? Set.copyOf(suggested) : some(answer, all));
  }

  /** Parses a choice of names, which commas or spaces separate. */
  static Set<String> some(String answer, List<String> names) {
    if (answer.equals("none")) {
      return Set.of();
    }
    List<String> chosen =
        Stream.of(answer.split(" *, *"))
            .flatMap(part -> names.contains(part) ? Stream.of(part) : Stream.of(part.split(" +")))
            .toList();
    for (String each : chosen) {
      if (!names.contains(each)) {
        throw new BadInputException(
            Terminal.printable(
                "found \"%s\", expected one or more of %s".formatted(each, Names.some(names))));
      }
    }
    return Set.copyOf(chosen);
  }

  private static Optional<String> jurisdiction(String answer, List<String> areas) {
    String area = answer.toUpperCase(Locale.ROOT);
    if (area.equals("ANY")) {
      return Optional.empty();
    }
    if (areas.isEmpty() ? !area.matches("[A-Z]{2}") : !areas.contains(area)) {
      throw new BadInputException(
          "found \"%s\", expected any, or %s"
              .formatted(
                  answer,
                  areas.isEmpty()
                      ? "a code such as EU or US"
                      : "that of a region: " + String.join(", ", areas)));
    }
    return Optional.of(area);
  }

  private static Optional<Boolean> yes(String answer) {
    return switch (answer.toLowerCase(Locale.ROOT)) {
      case "y", "yes" -> Optional.of(true);
      case "n", "no" -> Optional.of(false);
      case "unknown" -> Optional.empty();
      default ->
          throw new BadInputException(
              "found \"%s\", expected yes, no or unknown".formatted(answer));
    };
  }
}
