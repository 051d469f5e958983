package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Large;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainTest {

  @TempDir private Path folder;

  private Outcome explain(String... names) {
    String[] arguments = new String[4 + 2 * names.length];
    arguments[0] = "design";
    arguments[1] = Synod.example("one-region");
    arguments[2] = "-o";
    arguments[3] = folder.resolve("out").toString();
    for (int index = 0; index < names.length; index++) {
      arguments[4 + 2 * index] = "--explain";
      arguments[5 + 2 * index] = names[index];
    }
    return Synod.run(arguments);
  }

  @Test
  @Large
  void explanationReplacesTheSummary() {
    Outcome outcome = explain("stock");

    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .startsWith("Feasible: ")
        .contains("\nstock: linearizable\n  Rationale   `invariants.never-negative` (stock >= 0)")
        .contains("  Example     starting from ")
        .contains("single node in region `home`  ", "a zone failure loses more writes than")
        .doesNotContain("Next steps");
  }

  @Test
  void unknownNameIsRefusedBeforeTheSearch() {
    Outcome outcome = explain("stock", "stcok");

    assertThat(outcome)
        .isEqualTo(
            new Outcome(
                2, "", "synod: --explain: unknown name \"stcok\"; did you mean \"stock\"?\n"));
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
