package dev.synod.deployment.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.Sample;
import dev.synod.deployment.template.BuildFile;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The policies of a design compile against the library; names are in RequestsCodeTest. */
@Large
class CallPolicyCodeTest {

  @TempDir private Path folder;

  @Test
  void anOperationHasItsValues() throws IOException {
    List<BuildFile> files =
        Sample.oneServer("postgresql", "PostgreSQL", "1").files().all().stream()
            .filter(file -> file.path().endsWith("Calls.java"))
            .toList();

    assertThat(files)
        .extracting(BuildFile::path)
        .contains("java/shop/OrdersCalls.java", "java/shop/InventoryCalls.java");
    assertThat(files.getFirst().text())
        .containsSubsequence(
            "FromEuWest1() {",
            ".maxAttempts(3)",
            ".timeoutDuration(Duration.ofNanos(120500000L))",
            ".deadline(Duration.ofMillis(900))",
            ".waitDuration(Duration.ofMillis(20))",
            ".maxWaitDuration(Duration.ofMillis(200))",
            ".retryBudget(0.1);");
    assertThat(GeneratedJava.complaints(folder, files)).isEmpty();
  }
}
