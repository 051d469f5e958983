package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Integration;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example does what its first lines say; if the books never balance, it never goes on. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Integration
class CheckoutExampleTest {

  private static final Path SOURCE = Path.of("../../../examples/checkout/Checkout.java");
  private static final String BALANCED = "the books balance";
  private static final int KILLS = 3;
  private static final int MOST_ORDERS = 12;

  @TempDir private Path folder;

  @Test
  void itIsKilledAnywhereAndStartedAgainAndTheBooksBalance() throws Exception {
    String classPath = folder + File.pathSeparator + System.getProperty("java.class.path");
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-d", folder.toString(), "-cp", classPath, SOURCE.toString());
    assertThat(failed).isZero();
    SplittableRandom random = new SplittableRandom(3);
    for (int kill = 0; kill < KILLS; kill++) {
      assertThat(said(classPath, "1000000", 1 + random.nextInt(MOST_ORDERS))).contains(BALANCED);
    }
    assertThat(said(classPath, "0", Integer.MAX_VALUE))
        .contains(BALANCED)
        .doesNotContain("0 hats sent, 0 hats reserved, $0 paid");
  }

  /** What it says until it has taken so many orders, and is killed, or until it ends. */
  private List<String> said(String classPath, String orders, int most) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                "Checkout",
                folder.toString(),
                orders)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader output =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      List<String> lines = new ArrayList<>();
      int taken = -1;
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        lines.add(line);
        taken += taken >= 0 || line.startsWith("taking orders") ? 1 : 0;
        if (taken == most) {
          break;
        }
      }
      return lines;
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }
}
