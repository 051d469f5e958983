package dev.synod.rehearsal.migration;

import dev.synod.rehearsal.machine.Machine.Typed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A move, as a reader finds it on the page.
 *
 * @param shell what each shell begins with
 */
record PlannedMove(List<Block> shell, List<Step> steps) {

  private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+ on=(\\S+)\n(.*?)\n```");
  private static final Pattern ANSWER = Pattern.compile("(?s)```text\n(.*?)\n```");

  record Block(List<String> on, String text) {}

  record Step(String title, List<Block> commands, Block check, String answer, List<Block> back) {

    boolean isPointOfNoReturn() {
      return title.contains("point of no return");
    }

    /** Whether the step only lists problems, which the operator may accept. */
    boolean isPreflight() {
      return commands.isEmpty() && answer.isEmpty();
    }

    /** Whether the check printed what the plan expects. */
    boolean expects(Typed checked) {
      return checked.succeeded() && checked.output().strip().equals(answer);
    }
  }

  /** The commands that prepare a shell on a node. */
  String shellOf(String node) {
    return shell.stream()
        .filter(block -> block.on().contains(node))
        .map(block -> block.text() + "\n")
        .collect(Collectors.joining());
  }

  /** The moves of a page that have steps. */
  static List<PlannedMove> all(String page) {
    List<PlannedMove> moves = new ArrayList<>();
    for (String section : page.split("\n## ", -1)) {
      List<String> parts = Arrays.asList(section.split("\n### ", -1));
      if (parts.size() > 1) {
        moves.add(
            new PlannedMove(
                blocks(parts.getFirst()), parts.stream().skip(1).map(PlannedMove::step).toList()));
      }
    }
    return moves;
  }

  private static Step step(String text) {
    String[] parts =
        text.split("\n\\*\\*(Procedure|Check|Expected|Rollback|Data loss on rollback):\\*\\*", -1);
    Matcher answer = ANSWER.matcher(parts[3]);
    return new Step(
        text.lines().findFirst().orElseThrow().replace("**", ""),
        blocks(parts[1]),
        blocks(parts[2]).getFirst(),
        answer.find() ? answer.group(1) : "",
        blocks(parts[4]));
  }

  private static List<Block> blocks(String text) {
    return BLOCK
        .matcher(text)
        .results()
        .map(found -> new Block(List.of(found.group(1).split(",", -1)), found.group(2)))
        .toList();
  }
}
