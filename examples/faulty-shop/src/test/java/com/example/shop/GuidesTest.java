package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.GuideCode;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Java code in the guides for reviewers is the code that runs here. */
@Large
class GuidesTest {

  /** A line of comment introduces each excerpt, such as {@code // Faulty}. */
  private static final Pattern EXCERPT = Pattern.compile("(?m)^(?=// )");

  private static final String REPAIRED = "@Profile(\"repaired\")";

  @Test
  void everyBlockConsistsOfExcerpts() throws IOException {
    List<String> sources = sources();
    List<GuideCode> blocks = GuideCode.of("docs/testing/common-faults.md");
    assertThat(blocks).isNotEmpty();
    assertThat(blocks.stream().flatMap(block -> EXCERPT.splitAsStream(block.code())))
        .filteredOn(excerpt -> !isExcerpt(excerpt, sources))
        .isEmpty();
  }

  @Test
  void changedOrMislabeledCodeIsNoExcerpt() throws IOException {
    List<String> sources = sources();
    assertThat(isExcerpt("// Faulty\nbackground.store(order);", sources)).isTrue();
    assertThat(isExcerpt("// Faulty\nbackground.save(order);", sources)).isFalse();
    assertThat(isExcerpt("// Repaired\nbackground.store(order);", sources)).isFalse();
    assertThat(isExcerpt("// Faulty\nsales.markExported(id);", sources)).isFalse();
  }

  /** In each source file, the faulty version precedes the repaired one. */
  private static boolean isExcerpt(String excerpt, List<String> sources) {
    String code = tokens(excerpt);
    for (String source : sources) {
      int repair = source.contains(REPAIRED) ? source.indexOf(REPAIRED) : source.length();
      int from = excerpt.startsWith("// Repaired") ? repair : 0;
      int to = excerpt.startsWith("// Faulty") ? repair : source.length();
      if (source.substring(from, to).contains(code)) {
        return true;
      }
    }
    return false;
  }

  private static List<String> sources() throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.endsWith("GuidesTest.java")) {
          sources.add(tokens(Files.readString(file)));
        }
      }
    }
    return sources;
  }

  /** The guides omit {@code @Override}, and have their own comments and line breaks. */
  private static String tokens(String code) {
    return code.replaceAll("// .*|@Override|\\s", "");
  }
}
