package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.testing.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Identifiers in a design that are derived from names of the maximum length. */
@Large
class LongNamesTest {

  @TempDir private Path directory;

  @Test
  void aDesignWithTheLongestDataClassNameCanBeReadBack() throws Exception {
    String name = "a".repeat(64);
    Path requirements =
        Files.writeString(
            directory.resolve("long.yaml"),
            """
            system: long
            regions: [us-east-1]
            dataClasses:
              - {id: %s, reads: 10, writes: 10}
            """
                .formatted(name));
    Path out = directory.resolve("out");

    assertThat(Synod.run("design", requirements.toString(), "-o", out.toString()).status())
        .isZero();

    assertThat(DesignDocument.read(out.resolve("design.yaml")).classes())
        .extracting(ClassDesign::id)
        .containsExactly(name);
  }
}
