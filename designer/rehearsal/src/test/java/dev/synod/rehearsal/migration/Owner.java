package dev.synod.rehearsal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rehearsal.machine.Machine.Typed;
import dev.synod.rehearsal.migration.PlannedMove.Block;
import dev.synod.rehearsal.migration.PlannedMove.Step;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Follows a move of the page to the letter.
 *
 * @param deploy gives the service an address
 */
record Owner(Site site, PlannedMove move, Consumer<String> deploy) {

  /** What the conditions let the owner say. */
  private static final String VARIABLES =
      "user=app address=provider\nexport OLD_PASSWORD=\"it's old\"\n";

  /** The number of the step with some words in its title, from 1. */
  int number(String words) {
    for (int index = 0; index < move.steps().size(); index++) {
      if (move.steps().get(index).title().contains(words)) {
        return index + 1;
      }
    }
    throw new AssertionError("no step has " + words);
  }

  /** The last step that has a way back without a loss. */
  int lastWithAWayBack() {
    return (int) move.steps().stream().filter(step -> !step.isPointOfNoReturn()).count();
  }

  /** Does the steps from one to another, and waits for the expected answer of each check. */
  void forward(int first, int last) {
    for (Step step : move.steps().subList(first - 1, last)) {
      long begun = System.nanoTime();
      step.commands().forEach(this::type);
      AtomicReference<Typed> answer = new AtomicReference<>();
      try {
        Site.await(
            "the expected answer",
            () -> {
              answer.set(typed(step.check().on().getFirst(), step.check().text()));
              return step.expects(answer.get());
            });
      } catch (AssertionError late) {
        throw new AssertionError("%s: the check answers %s".formatted(step.title(), answer), late);
      }
      say(step.title(), begun);
    }
  }

  /** Goes back over the steps from a later one down to an earlier one. */
  void back(int later, int earlier) {
    for (Step step : move.steps().subList(earlier - 1, later).reversed()) {
      long begun = System.nanoTime();
      step.back().forEach(this::type);
      say("back over " + step.title(), begun);
    }
  }

  /** Types the commands of a step at the wrong time, and returns why they fail. */
  String refusal(int number) {
    return refusal(move.steps().get(number - 1).commands());
  }

  /** Types a way back at the wrong time, and returns why it fails. */
  String refusalOfWayBack(int number) {
    return refusal(move.steps().get(number - 1).back());
  }

  /** What the check of a step prints now. */
  String answer(int number) {
    Block check = move.steps().get(number - 1).check();
    return typed(check.on().getFirst(), check.text()).output().strip();
  }

  private String refusal(List<Block> blocks) {
    Block block =
        blocks.stream().filter(it -> !it.text().startsWith("[")).findFirst().orElseThrow();
    Typed typed = typed(block.on().getFirst(), block.text());
    assertThat(typed.succeeded()).as("%s\n%s", block.text(), typed.output()).isFalse();
    return typed.output();
  }

  private void type(Block block) {
    for (String machine : block.on()) {
      if (machine.equals("service")) {
        deploy.accept(block.text());
      } else if (block.text().startsWith("az ")) {
        site.type(
            Site.PROVIDER,
            "runuser -u postgres -- psql -c 'ALTER SYSTEM SET wal_level = logical'\n"
                + "systemctl restart postgresql");
      } else {
        Typed typed = typed(machine, block.text());
        assertThat(typed.succeeded())
            .as("%s: %s\n%s", machine, block.text(), typed.output())
            .isTrue();
      }
    }
  }

  private Typed typed(String machine, String commands) {
    StringBuilder all = new StringBuilder(VARIABLES);
    all.append(machine.equals("here") ? "cd /build\n" : "");
    all.append(move.shellOf(machine));
    // In place of typing a password when psql asks for it.
    if (commands.matches("(?s).*(user=\\$|user=dbowner).*")) {
      all.append("export PGPASSWORD=secret\n");
    } else if (machine.equals("here") && commands.contains("service=primary")) {
      all.append("export PGUSER=owner PGPASSWORD=secret\n");
    }
    String text = all.append(commands).toString();
    return site.room().machine(machine.equals("here") ? Site.DESK : machine).type(text, Site.LIMIT);
  }

  private static void say(String what, long begunNanos) {
    System.err.printf(Locale.ROOT, "%5.1f s  %s%n", (System.nanoTime() - begunNanos) / 1e9, what);
  }
}
