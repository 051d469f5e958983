package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guides show Spring code that is compiled. */
@Large
@Essential
class GuideTest {

  private static final String GUIDE = "docs/libraries/spring-boot.md";
  private static final Path PROJECT = Path.of("../..");

  /** All blocks of the pages that only quote code, and the excerpts of every other page. */
  static List<GuideCode> blocks() throws IOException {
    List<GuideCode> blocks = new ArrayList<>();
    try (Stream<Path> pages = Files.list(PROJECT.resolve("docs/libraries"))) {
      for (Path page : pages.sorted().toList()) {
        blocks.addAll(GuideCode.excerpts("docs/libraries/" + page.getFileName()));
      }
    }
    assertThat(blocks).hasSizeGreaterThan(6);
    blocks.addAll(
        GuideCode.of(
            GUIDE,
            "docs/libraries/from-shedlock.md",
            "docs/libraries/recurring-tasks.md",
            "docs/libraries/production.md"));
    return blocks;
  }

  /** Whatever the indentation. */
  private static String stripped(String code) {
    return code.lines().map(String::strip).collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @MethodSource("blocks")
  void theCodeIsThatOfTheOrderServiceOrOfATest(GuideCode block) throws IOException {
    List<String> sources = new ArrayList<>();
    for (String folder :
        List.of("examples/order-service/src", "library/spring-boot-starter/src/test")) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(folder))) {
        for (Path file : files.filter(file -> file.toString().endsWith(".java")).toList()) {
          sources.add(stripped(Files.readString(file)));
        }
      }
    }
    assertThat(sources)
        .as("%s, in one of the sources, with the imports that it needs: %s", block, block.code())
        .anyMatch(source -> shows(block.code(), source));
  }

  private static boolean shows(String code, String source) {
    List<String> imports = imports(code);
    String rest = stripped(code.replaceAll("(?m)^import .*\n+", ""));
    List<String> needed =
        imports(source).stream().filter(line -> rest.matches(uses(line))).toList();
    return source.contains(rest) && imports.equals(needed);
  }

  private static List<String> imports(String code) {
    return code.lines().filter(line -> line.startsWith("import ")).toList();
  }

  /** A pattern for code with the simple name of an import. */
  private static String uses(String line) {
    return "(?s).*\\b" + line.replaceAll(".*\\.|;", "") + "\\b.*";
  }
}
