package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

class PageHintsTest {

  private static final String DIRECTORY = "dev/synod/spring/operation/";

  @Test
  void aNativeImageHasEveryFileOfTheOperationsPage() throws Exception {
    RuntimeHints hints = new RuntimeHints();
    new NativeImageHints().registerHints(hints, getClass().getClassLoader());

    assertThat(
            new PathMatchingResourcePatternResolver()
                .getResources("classpath*:" + DIRECTORY + "*.*"))
        .extracting(file -> DIRECTORY + file.getFilename())
        .filteredOn(name -> !name.endsWith(".class"))
        .isNotEmpty()
        .allMatch(name -> RuntimeHintsPredicates.resource().forResource(name).test(hints));
  }
}
