package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.deployment.GeneratedDesign;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Large;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What the terminal and the page say of a design whose simulation fails, or does not finish. */
@Large
class RefutedDesignTest {

  private static final String HEADLINE = "Violated in simulation: `survival` of `stock`.";

  @TempDir private Path folder;

  /** A lightly loaded design with three nodes, which claims to survive the loss of all of them. */
  private Path overconfident() throws IOException {
    Synod.run("design", Synod.idleExample(folder), "-o", folder.toString());
    Path design = folder.resolve("design.yaml");
    String sound = Files.readString(design);
    String claiming = sound.replace("domain: node, count: 1", "domain: node, count: 3");
    assertThat(claiming).isNotEqualTo(sound);
    return Files.writeString(design, claiming);
  }

  private void assertThePageLeadsWithTheViolation() throws IOException {
    assertThat(Files.readString(folder.resolve("decision.md")))
        .contains(HEADLINE)
        .doesNotContain("Feasible");
    assertThat(Files.readString(folder.resolve("report.html")))
        .contains("Violated in simulation: <code>survival</code> of <code>stock</code>.")
        .doesNotContain("Feasible", "Data loss (RPO)");
  }

  @Test
  void aViolationLeadsTheOutputOfProve() throws IOException {
    String design = overconfident().toString();
    Outcome outcome = Synod.run("prove", design, "--seeds", "5", "-o", folder.toString());

    assertThat(outcome.out()).startsWith(HEADLINE);
    assertThat(outcome.status()).isOne();
    assertThePageLeadsWithTheViolation();
  }

  @Test
  void aViolationReplacesFeasibleInTheOutputOfDesign() throws IOException, DocumentException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream errors = new PrintStream(new ByteArrayOutputStream());
    Terminal terminal = new Terminal(new PrintStream(out), errors, Map.of(), false);
    DesignCommand command = new DesignCommand(terminal, Interrupt.none());
    new CommandLine(command)
        .parseArgs("r.yaml", "--prove", "--seeds", "5", "-o", folder.toString());

    Design design = DesignDocument.read(overconfident());
    Requirements requirements = RequirementsReader.read(Path.of(Synod.idleExample(folder)));
    assertThat(command.show(new GeneratedDesign(design, List.of(), null), requirements)).isOne();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .startsWith(HEADLINE)
        .contains("survival VIOLATED", "Replay: ")
        .doesNotContain("Feasible");
    assertThePageLeadsWithTheViolation();
  }
}
