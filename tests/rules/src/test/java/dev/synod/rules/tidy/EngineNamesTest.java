package dev.synod.rules.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineNamesTest {

  private static List<Finding> findings(String module, String name, String code) {
    String path = "designer/" + module + "/src/main/java/" + name + ".java";
    return EngineNames.in(SourceText.of(path, code));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "engine.is(\"PostgreSQL\")",
        "id.startsWith(\"aurora\")",
        "id.equals(\"cloud-sql-mysql\")",
        "Configuration.ATLAS_AWS",
        "Product.COSMOS_DB",
        "configuration.isShardedMongodb()",
        "\"See https://example.com, or keep it in Redis.\"",
        "quote == '\"' ? \"BFT-SMaRt\" : \"\""
      })
  void aNameOfTheCatalogIsFoundInIdentifiersAndLiterals(String code) {
    for (String module : List.of("advisor", "pages")) {
      assertThat(findings(module, "Any", "/*\n*/\n" + code))
          .extracting(Finding::line)
          .containsExactly(3);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// PostgreSQL starts a process for each connection.",
        "/** As in\n * MySQL. */",
        "\"an in-memory store (https://example.com/postgres)\"",
        "double atLast = records.size() + shards;",
        "\"a Kafka topic, and Caffeine\""
      })
  void commentsAndOtherWordsAreAllowed(String code) {
    assertThat(findings("advisor", "Any", code)).isEmpty();
  }

  @Test
  void codeForCachesMayNameTheirKindButNoConfiguration() {
    assertThat(findings("pages", "Any", "\"`readCache.kind: redis`\"")).isEmpty();
    assertThat(findings("advisor", "CacheAdvice", "kind == Kind.REDIS")).isEmpty();
    assertThat(findings("advisor", "CacheAdvice", "Configuration.REDIS")).hasSize(1);
    assertThat(findings("advisor", "CacheAdvice", "\"ElastiCache\"")).hasSize(1);
  }

  @Test
  @Large
  void theGeneratorsOfFilesMayNameEngines() {
    assertThat(findings("deployment", "Any", "Configuration.PATRONI")).isEmpty();
  }
}
