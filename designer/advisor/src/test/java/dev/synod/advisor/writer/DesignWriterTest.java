package dev.synod.advisor.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Examples;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Status;
import dev.synod.design.architecture.Design.Undecided;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DesignWriterTest {

  @Test
  void aDesignWithAnUndecidedTransactionIsPartial() throws Exception {
    String text =
        Files.readString(Path.of("../../examples/one-region/requirements.yaml"))
            + """
            transactions:
              - id: too-fast
                steps:
                  - {dataClass: stock, op: take}
                  - {dataClass: stock, op: take}
                isolation: none
                atomicity: required
                maxMs: 1
            """;

    Design design = Examples.decide(Examples.read(text));

    assertThat(design.undecided()).extracting(Undecided::id).containsExactly("too-fast");
    assertThat(design.design().status()).isEqualTo(Status.PARTIAL);
  }
}
