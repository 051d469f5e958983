package dev.synod.cli.prove;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Json;
import dev.synod.cli.terminal.Progress;
import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TextTable;
import dev.synod.core.protocol.Family;
import dev.synod.prover.campaign.Totals;
import dev.synod.prover.mutation.Mutant;
import dev.synod.prover.mutation.MutantCompiler;
import dev.synod.prover.mutation.MutantLibrary;
import dev.synod.prover.mutation.MutationScore;
import dev.synod.prover.scenario.Scenario;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Simulates mutants: protocols with a known bug. */
record MutantRuns(Terminal terminal, Interrupt interrupt, int workers, boolean json) {

  private static final long SOON_SECONDS = 60;

  /** The scenario of a protocol with a known bug. */
  static Scenario scenario(Family protocol, String bug, Function<Family, Scenario> scenario) {
    Family mutant = compiler(protocol).load(mutant(protocol.name(), bug));
    return ChangedScenario.mutated(scenario.apply(mutant), bug);
  }

  /** The known bug of a protocol or pattern with this id. */
  static Mutant mutant(String subject, String bug) {
    List<Mutant> all = MutantLibrary.mutants(subject);
    return all.stream()
        .filter(mutant -> mutant.id().equals(bug))
        .findFirst()
        .orElseThrow(() ->
            BadInputException.notOneOf("--mutant", bug, all.stream().map(Mutant::id).toList()));
  }

  private static MutantCompiler compiler(Family protocol) {
    return MutantLibrary.compiler(protocol, System.getProperty("java.class.path", ""));
  }

  /** Runs all mutants, or one, and prints which are caught. */
  int score(
      Family protocol,
      Function<Family, Scenario> scenario,
      long budgetSeconds,
      @Nullable String bug) {
    TextTable table =
        new TextTable("mutant", "caught by", " first seed", " seeds", " CPU s", "bug");
    Progress progress = new Progress(terminal, System::nanoTime);
    List<Mutant> mutants =
        bug == null
            ? MutantLibrary.mutants(protocol.name())
            : List.of(mutant(protocol.name(), bug));
    int[] judged = {0};
    MutationScore score =
        MutationScore.of(
            mutants,
            compiler(protocol),
            scenario,
            workers,
            MutantRuns::cpuNanos,
            TimeUnit.SECONDS.toNanos(budgetSeconds),
            verdict -> {
              table.row(row(verdict));
              progress.show("mutants of " + protocol.name(), ++judged[0], mutants.size());
            },
            interrupt);
    progress.clear();
    if (!json) {
      table.print(terminal, "");
      terminal.line("");
      terminal.paragraph("", summary(score));
    }
    terminal.finish(json, () -> json(score));
    long caught = score.caughtWithin(TimeUnit.SECONDS.toNanos(budgetSeconds));
    return caught == score.distinguishable() ? ExitStatus.DONE : ExitStatus.VIOLATED;
  }

  private static Object[] row(MutationScore.Verdict verdict) {
    Totals.Failed caught = verdict.caught();
    String by =
        caught != null
            ? caught.guarantee() + (verdict.caughtAsExpected() ? "" : " (not expected)")
            : verdict.mutant().equivalent().isEmpty() ? "SURVIVED" : "equivalent";
    return new Object[] {
      verdict.mutant().id(),
      by,
      caught == null ? "" : "%,d".formatted(caught.seed()),
      "%,d".formatted(verdict.seeds()),
      "%.1f".formatted(verdict.cpuNanos() / 1e9),
      verdict.mutant().title()
    };
  }

  private static String summary(MutationScore score) {
    long distinguishable = score.distinguishable();
    long all = score.caughtWithin(Long.MAX_VALUE);
    long soon = score.caughtWithin(TimeUnit.SECONDS.toNanos(SOON_SECONDS));
    return ("%d of %d mutants caught, %d of them within %d s of processor time;"
            + " %d more are argued to be equivalent")
        .formatted(
            all, distinguishable, soon, SOON_SECONDS, score.verdicts().size() - distinguishable);
  }

  private static ObjectNode json(MutationScore score) {
    ObjectNode node = Json.object();
    ArrayNode all = node.putArray("mutants");
    for (MutationScore.Verdict verdict : score.verdicts()) {
      ObjectNode one = all.addObject();
      one.put("id", verdict.mutant().id());
      one.put("title", verdict.mutant().title());
      one.put("seeds", verdict.seeds());
      one.put("cpuSeconds", verdict.cpuNanos() / 1e9);
      Totals.Failed caught = verdict.caught();
      if (caught != null) {
        one.put("caughtBy", caught.guarantee());
        one.put("seed", caught.seed());
        one.put("expected", verdict.caughtAsExpected());
      }
      if (!verdict.mutant().equivalent().isEmpty()) {
        one.put("equivalent", verdict.mutant().equivalent());
      }
    }
    return node;
  }

  /** The processor time of this process. */
  private static long cpuNanos() {
    return ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .orElseThrow(() -> new IllegalStateException("this system does not report processor time"))
        .toNanos();
  }
}
