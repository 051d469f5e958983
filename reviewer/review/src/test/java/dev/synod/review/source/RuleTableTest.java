package dev.synod.review.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.findings.Acceptances;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RuleTableTest {

  private static final Pattern LOOKUP = Pattern.compile("RuleTable\\.get\\(\\s*\"([^\"]+)\"");

  /** {@code ClientRuleTableTest} looks up the rules about clients. */
  @Test
  void hasEachRuleThatTheSourceNames() throws IOException {
    List<String> named = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        LOOKUP.matcher(Files.readString(file)).results().forEach(each -> named.add(each.group(1)));
      }
    }

    assertThat(RuleTable.RULES.keySet())
        .containsAll(named)
        .contains(Acceptances.NOT_JUDGED, Acceptances.NOT_READ);
    assertThat(named).contains("torn-pages");
  }
}
