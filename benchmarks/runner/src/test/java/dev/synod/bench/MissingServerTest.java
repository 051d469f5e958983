package dev.synod.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class MissingServerTest {

  @Test
  void aBenchmarkNamesAMissingServerAndContinuesWithTheNext(@TempDir Path empty) throws Exception {
    Path output = empty.resolve("output.txt");
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dsynod.bench.engines=etcd,etcd",
            Main.class.getName(),
            "coordination");
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    command.environment().put("PATH", empty.toString());
    Process benchmark = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(benchmark.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      benchmark.destroyForcibly();
    }

    String skipped = "etcd was not measured: etcd is not on the PATH";
    assertThat(Files.readAllLines(output)).endsWith(skipped, skipped);
    assertThat(benchmark.exitValue()).isZero();
  }
}
