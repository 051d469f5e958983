package dev.synod.cli.design;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Design.NamedQuantity;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.document.Suggestions;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Transaction;
import dev.synod.pages.design.DesignWords;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Explains data classes, transactions, conflicts and open points. */
record Explanations(Design design, Terminal terminal) {

  private static final int SUBJECT_COLUMNS = 12;

  /** Checks that the requirements have all names. */
  static void requireSubjects(List<String> names, Requirements requirements) {
    List<String> known =
        Stream.concat(
                requirements.dataClasses().stream().map(DataClass::id),
                requirements.transactions().stream().map(Transaction::id))
            .toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new BadInputException(
            "--explain: found %s, expected %s".formatted(name, Suggestions.suggest(name, known)));
      }
    }
  }

  /** Prints texts with their subject in a column before the first of them. */
  static void print(String subject, List<String> texts, Terminal terminal) {
    String before = subject;
    for (String text : texts) {
      terminal.paragraph("  " + before + " ".repeat(SUBJECT_COLUMNS - before.length()), text);
      before = "";
    }
  }

  void print(List<String> names) {
    for (String name : names) {
      design.classes().stream().filter(each -> each.id().equals(name)).forEach(each -> print(each));
      design.transactions().stream()
          .filter(each -> each.id().equals(name))
          .forEach(each -> print(each));
      design.conflicts().stream()
          .filter(each -> each.id().equals(name))
          .forEach(each -> print(each));
      design.undecided().stream()
          .filter(each -> each.id().equals(name))
          .forEach(each -> print(each));
    }
  }

  /** The explanations as JSON: the decision, its reasons and the rejected candidates. */
  ArrayNode json(List<String> names) {
    ArrayNode all = Json.array();
    for (ClassDesign each : design.classes()) {
      if (names.contains(each.id())) {
        ObjectNode node = node(all, each.id(), each.consistency().model().id());
        each.consistency().reasons().forEach(node.withArray("because")::add);
        each.rejected()
            .forEach(other -> reject(node, other.candidate(), ClassExplanation.breaks(other)));
      }
    }
    for (TransactionDesign each : design.transactions()) {
      if (names.contains(each.id())) {
        ObjectNode node = node(all, each.id(), DesignWords.of(each.pattern()));
        each.reasons().forEach(node.withArray("because")::add);
        each.rejected()
            .forEach(other -> reject(node, DesignWords.of(other.pattern()), other.why()));
      }
    }
    for (Conflict each : design.conflicts()) {
      if (names.contains(each.id())) {
        ObjectNode node = node(all, each.id(), "cannot be met");
        node.withArray("because").add(each.explanation() + " (" + each.theorem() + ")");
      }
    }
    for (Undecided each : design.undecided()) {
      if (names.contains(each.id())) {
        node(all, each.id(), "open").withArray("because").add(each.reason());
      }
    }
    return all;
  }

  private static ObjectNode node(ArrayNode all, String id, String decided) {
    return all.addObject().put("id", id).put("decided", decided);
  }

  private static void reject(ObjectNode node, String candidate, String why) {
    node.withArray("notChosen").addObject().put("candidate", candidate).put("because", why);
  }

  private void print(ClassDesign dataClass) {
    terminal.line("");
    new ClassExplanation(design, dataClass, terminal).print();
  }

  private void print(TransactionDesign transaction) {
    terminal.line("");
    new TransactionExplanation(transaction, terminal).print();
  }

  private void print(Conflict conflict) {
    terminal.line("");
    terminal.heading(conflict.id() + ": cannot be met");
    terminal.paragraph("  ", String.join(" and ", conflict.requirements()));
    terminal.paragraph("  ", conflict.explanation() + " (" + conflict.theorem() + ")");
    for (NamedQuantity number : conflict.numbers()) {
      terminal.paragraph(
          "  - ", number.name() + ": " + DesignWords.amount(number.value(), number.unit()));
    }
  }

  private void print(Undecided undecided) {
    terminal.line("");
    terminal.heading(undecided.id() + ": open");
    terminal.paragraph("  ", undecided.reason());
  }
}
