package dev.synod.deployment.migration;

import dev.synod.deployment.migration.Step.Block;
import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Formatting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Writes the plan. As in the README, a block of commands names its machines after the language, so
 * that tests type what people read.
 */
record MigrationPage(Design design, List<PresentDatabase> databases, List<Move> moves) {

  private static final Templates TEXTS = Templates.of(MigrationPage.class);

  private static final String NEAREST =
      "> **This design does not meet all requirements.** Review its conflicts before you migrate.";

  String text() {
    List<String> parts = new ArrayList<>();
    parts.add("# %s migration plan".formatted(Escape.markdown(design.design().system())));
    if (!design.refusals().isEmpty()) {
      parts.add(NEAREST);
    }
    parts.add(
        "Synod generated this plan from `design.yaml` and from `present.yaml`, which"
            + " describes these databases:");
    parts.add(
        "| Database | Engine | Standbys | Size | Generated keys | Tables without a primary key |\n"
            + "|---|---|---|---|---|---|\n"
            + databases.stream().map(MigrationPage::row).collect(Collectors.joining("\n")));
    if (moves.stream().anyMatch(move -> !move.steps().isEmpty())) {
      parts.add(TEXTS.text("instructions"));
    }
    for (int index = 0; index < moves.size(); index++) {
      parts.addAll(move(index + 1, moves.get(index)));
    }
    return String.join("\n\n", parts) + "\n";
  }

  /** The page with the repairs that precede a migration, or make it unnecessary. */
  static String repairs(Design design, List<Move> repairs) {
    List<String> parts = new ArrayList<>();
    parts.add("# %s repair plan".formatted(Escape.markdown(design.design().system())));
    boolean commands = repairs.stream().anyMatch(each -> !each.steps().isEmpty());
    parts.add(TEXTS.with("commands", commands).text("repair-instructions"));
    for (int index = 0; index < repairs.size(); index++) {
      parts.addAll(move(index + 1, repairs.get(index)));
    }
    return String.join("\n\n", parts) + "\n";
  }

  private static String row(PresentDatabase present) {
    // The file omits an empty list, so only the count shows that the keys were inspected.
    String absent = present.generatedKeys() == null ? "not checked" : "none listed";
    return "| %s | %s | %s | %s | %s | %s |"
        .formatted(
            Escape.markdown(Route.name(present)),
            Escape.markdown(present.engine() + " " + present.version()),
            present.managed() ? "managed" : Objects.toString(present.standbys(), "unknown"),
            Route.gigabytes(present.gigabytes()),
            Objects.toString(present.generatedKeys(), absent),
            present.tablesWithoutKey().isEmpty()
                ? absent
                : Route.listed(present.tablesWithoutKey()));
  }

  private static List<String> move(int number, Move move) {
    List<String> parts = new ArrayList<>();
    parts.add("## %d. %s".formatted(number, Escape.markdown(move.title())));
    move.paragraphs().forEach(paragraph -> parts.add(prose(paragraph)));
    List<Step> steps = move.steps();
    if (steps.isEmpty()) {
      return parts;
    }
    List<String> titles = new ArrayList<>();
    steps.forEach(step -> titles.add("%d. %s".formatted(titles.size() + 1, title(step))));
    parts.add(String.join("\n", titles));
    if (steps.stream().noneMatch(Step::noReturn)) {
      parts.add("Every step of this migration can be rolled back.");
    }
    for (Block block : move.shell()) {
      parts.add(
          ("Each migration has its own directory of scripts. In every new shell %s%s"
                  + " first run:\n\n%s")
              .formatted(
                  where(block),
                  block.on().equals(Route.HERE) ? ", from the build directory," : ",",
                  code(block)));
    }
    for (int index = 0; index < steps.size(); index++) {
      parts.addAll(step(index + 1, steps.get(index)));
    }
    return parts;
  }

  private static String title(Step step) {
    return step.title() + (step.noReturn() ? ": **point of no return**" : "");
  }

  private static List<String> step(int number, Step step) {
    List<String> parts = new ArrayList<>();
    parts.add("### Step %d. %s".formatted(number, title(step)));
    parts.add("**Before you start:** " + prose(step.condition()));
    parts.addAll(commands("**Procedure:**", Objects.toString(step.instead(), ""), step.commands()));
    parts.addAll(commands("**Check:**", "", List.of(step.check())));
    parts.add(expected(step));
    parts.addAll(commands("**Rollback:**", step.back(), step.backCommands()));
    parts.add("**Data loss on rollback:** " + Objects.toString(step.loses(), "None."));
    return parts;
  }

  private static String expected(Step step) {
    String answer = step.answer();
    return answer == null
        ? "**Expected:** " + Objects.toString(step.meaning(), "No output.")
        : "**Expected:**\n\n```text\n%s\n```".formatted(answer.strip());
  }

  /** A label, what it says, and each block after the place where it is typed. */
  private static List<String> commands(String label, String text, List<Block> blocks) {
    List<String> parts = new ArrayList<>();
    String before = prose(label + " " + text);
    for (Block block : blocks) {
      String where = where(block);
      parts.add(
          prose(
              "%s %s%s:"
                  .formatted(before, Character.toUpperCase(where.charAt(0)), where.substring(1))));
      parts.add(code(block));
      before = "";
    }
    return blocks.isEmpty() ? List.of(before) : parts;
  }

  private static String where(Block block) {
    return switch (block.on()) {
      case Route.HERE -> "on your workstation";
      case "service" -> "in the application's configuration";
      default ->
          "on "
              + Formatting.list(
                  Arrays.stream(block.on().split(",", -1)).map("`%s`"::formatted).toList());
    };
  }

  private static String code(Block block) {
    return "```%s on=%s\n%s\n```"
        .formatted(block.on().equals("service") ? "text" : "sh", block.on(), block.text());
  }

  /** Values that are empty leave spaces behind. */
  private static String prose(String text) {
    return text.replaceAll(" {2,}", " ").strip();
  }
}
