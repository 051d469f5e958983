package dev.synod.cli.mcp.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.database.Connections;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.review.discovery.Discovery;
import dev.synod.testing.Large;
import io.modelcontextprotocol.spec.McpSchema.ProgressNotification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Progress and cancellation of the tools whose work has no known size. */
@Timeout(600)
class ToolProgressTest {

  @TempDir private Path root;

  @BeforeEach
  void writeAFileToReview() throws IOException {
    Files.writeString(root.resolve("compose.yaml"), "services: {db: {image: 'redis:7'}}");
  }

  @Test
  @Large
  void reviewAndInitReportProgressWithoutATotal() throws Exception {
    try (ToolClient client = new ToolClient(root, Connections.NONE)) {
      for (String tool : List.of("review", "init")) {
        client.answer(tool, tool.equals("init") ? Map.of("cloud", "aws") : Map.of());
        HuntToolTest.await(
            () -> client.progress().stream().anyMatch(step -> step.progressToken().equals(tool)));
      }

      assertThat(client.progress()).extracting(ProgressNotification::total).containsOnlyNulls();
    }
  }

  @Test
  void aCanceledReviewReadsNoFurtherFile() {
    Interrupt interrupt = Interrupt.none();
    Predicate<Path> cancelAtFirstFile =
        path -> {
          interrupt.request();
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
          return true;
        };
    FutureTask<Discovery.Result> review =
        new FutureTask<>(() -> Discovery.of(List.of(root), path -> false, cancelAtFirstFile));
    Supplier<String> work =
        () -> {
          review.run();
          return "finished";
        };

    assertThat(interrupt.unlessRequested("review", work, () -> {})).isNull();
    assertThat(review)
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withCauseInstanceOf(CancellationException.class);
  }
}
