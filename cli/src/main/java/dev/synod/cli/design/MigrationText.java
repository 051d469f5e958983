package dev.synod.cli.design;

import dev.synod.cli.terminal.InputFiles;
import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.deployment.migration.Migration;
import dev.synod.deployment.migration.PresentFile;
import dev.synod.design.architecture.Formatting;
import dev.synod.design.document.DocumentException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The summary of the migration from the existing databases to the design.
 *
 * @param page the file with the plan
 */
record MigrationText(Migration migration, Path page) {

  /** The description beside the requirements; empty if {@code init --from} has not made them. */
  static Optional<PresentFile> present(Path requirements) throws DocumentException {
    Path file = requirements.resolveSibling(PresentFile.NAME);
    return Files.exists(file)
        ? Optional.of(PresentFile.read(file.toString(), InputFiles.yaml(file)))
        : Optional.empty();
  }

  /** Prints the moves, and the step with which the first begins. */
  void print(Terminal terminal) {
    terminal.line("");
    terminal.paragraph("", "Migration from the current system (see %s):".formatted(page));
    List<String> moves = new ArrayList<>();
    // After a repair, the first step of a migration is not what to do next.
    boolean begun = !migration.repairs().isEmpty();
    for (Migration.Part part : migration.parts()) {
      String text = part.title();
      if (!part.steps().isEmpty()) {
        text += " (%s)".formatted(Formatting.count(part.steps().size(), "step"));
        text += begun ? "" : ". First step: " + part.steps().getFirst();
        begun = true;
      }
      moves.add(text + ".");
    }
    terminal.numbered(moves);
  }

  /** The repairs, which come before anything that the design needs. */
  List<String> nextSteps() {
    return migration.repairs().stream()
        .map(each ->
            "%s%s. %s"
                .formatted(
                    each.title(),
                    each.steps().isEmpty()
                        ? ""
                        : ": %s in %s"
                            .formatted(
                                Formatting.count(each.steps().size(), "step"),
                                page.resolveSibling(Migration.REPAIR_PAGE)),
                    each.remaining()))
        .toList();
  }

  ObjectNode json() {
    ObjectNode node = Json.object();
    node.put("plan", page.toString());
    node.set("repairs", Json.of(migration.repairs()));
    node.set("moves", Json.of(migration.parts()));
    return node;
  }
}
