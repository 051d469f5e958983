package dev.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool("strace")
class DiskStallTest {

  @TempDir private Path directory;
  private Path log;
  private Process server;

  @BeforeEach
  void start() throws IOException {
    log = Files.createFile(directory.resolve("log"));
    server =
        new ProcessBuilder("sh", "-c", "read -r line; echo free >other; echo commit >>log")
            .directory(directory.toFile())
            .start();
  }

  @AfterEach
  void stop() {
    server.destroyForcibly();
  }

  @Test
  void onlyTheLogIsBlockedAndOnlyUntilTheStallEnds() throws Exception {
    try (DiskStall stall = DiskStall.of(List.of(server.toHandle()), log)) {
      server.getOutputStream().close();
      stall.awaitBlockedWrite();

      assertThat(directory.resolve("other")).hasContent("free");
      assertThat(log).isEmptyFile();
    }

    assertThat(server.waitFor()).isZero();
    assertThat(log).hasContent("commit");
  }

  @Test
  void aCrashLosesTheBlockedWrite() throws Exception {
    try (DiskStall stall = DiskStall.of(List.of(server.toHandle()), log)) {
      server.getOutputStream().close();
      stall.awaitBlockedWrite();
      stall.crash();
    }

    assertThat(server.waitFor()).isNotZero();
    assertThat(log).isEmptyFile();
  }
}
