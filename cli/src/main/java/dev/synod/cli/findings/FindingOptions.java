package dev.synod.cli.findings;

import dev.synod.design.document.DocumentException;
import dev.synod.review.findings.Settings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The output format and the accepted findings. */
public final class FindingOptions {

  /** An output format. */
  public enum Format {
    TEXT,
    JSON,
    SARIF,
    MARKDOWN
  }

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description = "Accepted findings and other settings (default: synod-review.yaml, if any).")
  private @Nullable Path settingsFile;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "text (default), json, sarif or markdown.")
  private Format format = Format.TEXT;

  public Format format() {
    return format;
  }

  public Optional<Path> settingsFile(Supplier<Optional<Path>> found) {
    return Optional.ofNullable(settingsFile).or(found);
  }

  /** Reads the file that the option names, or else the one that the command finds. */
  public Settings settings(Supplier<Optional<Path>> found) throws DocumentException {
    Optional<Path> file = settingsFile(found);
    return file.isPresent() ? Settings.read(file.get()) : Settings.NONE;
  }
}
