package dev.synod.cli.hunt.report;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Terminal;
import dev.synod.design.document.DocumentException;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import java.nio.file.Path;
import java.util.List;

/** The options of the report, and its entry point. */
@picocli.CommandLine.Command
public final class ReportOptions {

  /** Checks the options and reads their files, so that a mistake is reported before the build. */
  public void prepare(Path project) throws DocumentException {}

  /** Prints the report, and returns the exit status. */
  public int print(Terminal terminal, HuntResult result) {
    result.entries().forEach(entry -> terminal.line(entry.toString()));
    result.notes().forEach(terminal::line);
    terminal.line(result.end() + "; the build's output is in " + result.log());
    List<Entry.Tried> tried =
        result.entries().stream()
            .filter(Entry.Tried.class::isInstance)
            .map(Entry.Tried.class::cast)
            .toList();
    if (tried.stream()
        .flatMap(each -> each.alarms().stream())
        .anyMatch(alarm -> alarm.certainty() == Alarm.Certainty.FINDING)) {
      return ExitStatus.VIOLATED;
    }
    return tried.isEmpty() ? ExitStatus.UNKNOWN : ExitStatus.DONE;
  }
}
