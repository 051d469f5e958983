package dev.synod.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.fault.FaultKind;
import dev.synod.core.fault.Repair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The manual has the repairs of the catalog. {@code -Dsynod.write=true} regenerates them. */
class CatalogPageTest {

  private static final Pattern REPAIRS =
      Pattern.compile("(?m)^(\\*\\*Repairs\\*\\* for `([a-z-]+)`:).*$");
  private static final String KINDS = "## Kinds of fault\n";

  @Test
  void theCommonFaultsListTheRepairsOfTheirKinds() throws IOException {
    Path page = Path.of("../../docs/testing/common-faults.md");
    assertThat(Files.readString(page)).containsPattern(REPAIRS);
    assertCurrent(
        page,
        REPAIRS
            .matcher(Files.readString(page))
            .replaceAll(line -> {
              FaultKind kind =
                  FaultKind.valueOf(line.group(2).toUpperCase(Locale.ROOT).replace('-', '_'));
              return Matcher.quoteReplacement(
                  line.group(1) + " " + links(kind, "../reference/repairs.md") + ".");
            }));
  }

  @Test
  void theReferenceHasEachKindAndEachRepair() throws IOException {
    Path page = Path.of("../../docs/reference/repairs.md");
    StringBuilder text = new StringBuilder(Files.readString(page).split(KINDS, -1)[0]);
    text.append(KINDS).append("\n| Kind | Explanation | Repairs |\n|---|---|---|\n");
    for (FaultKind kind : FaultKind.values()) {
      text.append(
          "| `%s`: %s | %s | %s |\n"
              .formatted(kind.rule(), kind.title(), kind.explanation(), links(kind, "")));
    }
    text.append("\n## Repairs\n");
    for (Repair each : Repair.values()) {
      text.append(
          "\n### %C%s\n\n%s\n"
              .formatted(each.title().charAt(0), each.title().substring(1), each.text()));
    }
    assertCurrent(page, text.toString());
  }

  private static String links(FaultKind kind, String page) {
    return kind.repairs().stream()
        .map(Repair::title)
        .map(title ->
            "[%s](%s#%s)"
                .formatted(
                    title,
                    page,
                    title.toLowerCase(Locale.ROOT).replaceAll("['@]", "").replace(' ', '-')))
        .collect(Collectors.joining(", "));
  }

  private static void assertCurrent(Path page, String expected) throws IOException {
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(page, expected);
    }
    assertThat(page).hasContent(expected);
  }
}
