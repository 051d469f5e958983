package dev.synod.cli.review;

import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.document.DocumentException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code review} command. */
@Command(
    name = "review",
    description =
        "Checks running databases for data loss risks, unmet requirements and capacity limits.",
    footer = {
      "",
      "Exit status: 0 no violation found, 1 a requirement is violated, 2 invalid input or an",
      "unreachable database, 3 a requirement could not be checked.",
    })
public final class ReviewCommand implements Callable<Integer> {

  private final Terminal terminal;
  private final Interrupt interrupt;
  private final Map<String, String> environment;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Directory created by init --from (default: the current directory).")
  private Path folder = Path.of("");

  @Mixin private LiveOptions live = new LiveOptions();

  public ReviewCommand(Terminal terminal, Interrupt interrupt, Map<String, String> environment) {
    this.terminal = terminal;
    this.interrupt = interrupt;
    this.environment = environment;
  }

  @Override
  public Integer call() throws DocumentException {
    return new LiveReview(terminal, interrupt, environment, live).run(folder);
  }
}
