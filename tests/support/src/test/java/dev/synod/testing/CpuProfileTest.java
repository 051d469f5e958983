package dev.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Large
class CpuProfileTest {

  /**
   * Computes in a child that ends, prints the shell's own account of that child, and then waits.
   */
  private static final String SCRIPT =
      "(cd /; i=0; while [ $i -lt 100000 ]; do i=$((i + 1)); done); times; read -r line";

  @Test
  void aModuleIsChargedOnceForTheChildrenThatHaveEnded(@TempDir Path project) throws IOException {
    Path module = Files.createDirectories(project.resolve("lab/first"));
    CpuProfile profile = new CpuProfile(project.toRealPath(), ProcessHandle.current().pid());
    Process shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT).directory(module.toFile()).start();
    try {
      String children = shell.inputReader().lines().skip(1).findFirst().orElseThrow();
      double seconds = Double.parseDouble(children.replaceFirst("0m([\\d.]+)s.*", "$1"));

      Map<String, Long> first = profile.sample();

      assertThat(first.get("lab/first"))
          .isPositive()
          .isBetween((long) (seconds * 1_000) - 20, (long) (seconds * 2_000) + 50);
      assertThat(profile.sample().get("lab/first")).isLessThanOrEqualTo(10);
    } finally {
      shell.destroy();
    }
  }
}
