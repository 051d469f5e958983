package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The terminal, the page and the design say what enforces an invariant, and what does not. */
@Large
class ImplementationTextTest {

  @Test
  void freeTextIsLeftToTheApplicationAndAnExpressionNamesItsIndex(@TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("crm.yaml"),
            """
            system: crm
            regions: [eu-west-1]
            dataClasses:
              - id: users
                ops: [{id: add, kind: insert, rate: 10}]
                invariants:
                  - {id: mail, type: unique, expr: unique(email), ops: [add]}
                  - {id: name, type: unique, expr: "no <b>two</b> share a name", ops: [add]}
            """);
    Path out = folder.resolve("out");

    Outcome design = Synod.run("design", file.toString(), "-o", out.toString());

    assertThat(design.status()).isZero();
    assertThat(design.out())
        .contains("To implement in your application:\n  - `users.invariants.name`: ")
        .doesNotContain("users.invariants.mail");
    assertThat(out.resolve("design.yaml")).content().contains("CREATE UNIQUE INDEX");
    assertThat(out.resolve("report.html"))
        .content()
        .contains("CREATE UNIQUE INDEX", "(your application must enforce it): no ")
        .doesNotContain("<b>two");
  }
}
