package dev.synod.review.source;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.Position;
import dev.synod.engines.store.Location;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file that a review may read. Its content is read when it is first needed. */
public final class SourceFile {

  private static final Pattern DATA =
      Pattern.compile(
          "(?i).*\\.((ya?ml|json)(\\.(j2|jinja2?|erb|tpl|tmpl|gotmpl|template))?"
              + "|template|tfstate|cf|cfn|cft|cform)"
              + "|.*(cloudformation|cfn|template|stack).*\\.txt"
              + "|Kustomization");

  private final Path path;
  private final boolean named;
  private final ValueBudget budget;
  private @Nullable Set<String> keys;
  private @Nullable List<Node> documents;

  SourceFile(Path path, boolean named, ValueBudget budget) {
    this.budget = budget;
    this.path = path;
    this.named = named;
  }

  /** Returns the path as the user would write it, which is how locations refer to the file. */
  public Path path() {
    return path;
  }

  public Path directory() {
    return Objects.requireNonNullElse(path.getParent(), Path.of(""));
  }

  public String name() {
    return String.valueOf(path.getFileName());
  }

  public Location location() {
    return Location.of(path.toString());
  }

  /** Returns whether the user passed this file, rather than a directory that contains it. */
  public boolean isNamed() {
    return named;
  }

  /** Returns whether the name suggests YAML or JSON. */
  public boolean hasDataName() {
    return DATA.matcher(name()).matches()
        || (!name().contains(".") && directory().endsWith("cloudformation"));
  }

  /** Reads the text, of up to 64 MB. */
  public String text() throws DocumentException {
    Sources.requireNotInterrupted();
    return Documents.text(path);
  }

  /**
   * Returns the top-level keys of all YAML or JSON documents, as far as they can be told in an
   * invalid file or a template. The keys of the items in a top-level list begin with {@code "- "}.
   * In a directory, only a file with a {@link #hasDataName name for data} has keys.
   */
  public Set<String> keys() throws DocumentException {
    Sources.requireNotInterrupted();
    if (keys == null) {
      keys = named || hasDataName() ? TopLevelKeys.of(path) : Set.of();
    }
    return keys;
  }

  /** Returns the YAML or JSON documents that are not empty. */
  public List<Node> documents() throws DocumentException {
    if (documents == null) {
      documents = parse();
    }
    return documents;
  }

  private List<Node> parse() throws DocumentException {
    String text = text();
    try {
      return Documents.parse(path.toString(), text, budget);
    } catch (DocumentException invalid) {
      if (invalid.problems().getFirst().message().equals(Documents.EXCEEDS_HEAP)
          || Stream.of("{{", "{%", "%{").noneMatch(text::contains)) {
        throw invalid;
      }
      boolean helm =
          !name().matches(".*\\.(j2|jinja2?)(\\..*)?")
              && !text.contains("{%")
              && text.contains("{{");
      throw new DocumentException(
          invalid.problems().getFirst().position(),
          "the file is an unrendered template; render it first"
              + (helm ? ", for example with helm template" : ""));
    }
  }

  /** Returns an error about the file as a whole. */
  public DocumentException invalid(String message) {
    return new DocumentException(Position.of(path.toString()), message);
  }
}
