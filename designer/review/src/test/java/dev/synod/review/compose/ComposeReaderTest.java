package dev.synod.review.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.topology.DataStore;
import dev.synod.deployment.topology.DataStore.Storage;
import dev.synod.deployment.topology.Failure;
import dev.synod.deployment.topology.Loss;
import dev.synod.design.document.DocumentException;
import dev.synod.review.rules.Impact;
import dev.synod.review.source.Documents;
import dev.synod.review.source.Inventory;
import dev.synod.review.source.Risk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeReaderTest {

  @TempDir Path directory;

  private Inventory read(String text) throws DocumentException {
    return ComposeReader.read(directory, Documents.parse("shop/compose.yaml", text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volumes: ["./logs:/logs"]                          | HOST
          volumes: [/var/lib/mysql]                          | EPHEMERAL
          volumes: !reset []                                 | EPHEMERAL
          volumes: [{type: tmpfs, target: /var/lib/mysql}]   | EPHEMERAL
          command: --datadir=/other                          | EPHEMERAL
          volumes: !override ["${DATA:-./d}:/var/lib/mysql"] | HOST
          """)
  void anOverrideIsMergedIntoTheService(String override, Storage expected)
      throws DocumentException {
    Inventory found =
        read(
            "services: {db: {image: mysql, volumes: ['data:/var/lib/mysql']}}\n"
                + "---\n"
                + "services: {db: {"
                + override
                + "}}");

    assertThat(found.stores().getFirst().storage().possible()).containsExactly(expected);
  }

  @Test
  void referencedFilesAreReadButNotQuoted() throws IOException, DocumentException {
    Files.writeString(
        directory.resolve(".env"), "\uFEFFIMAGE=redis:7 # pinned\r\nSECRET='hunter2'\r\n");
    Files.writeString(directory.resolve("redis.conf"), "requirepass hunter2\nsave 60 1\n");
    Files.writeString(
        directory.resolve("more.yaml"),
        """
        services:
          cache:
            extends: {file: base.yaml, service: redis}
            command: redis-server /etc/redis.conf --masterauth $SECRET
        """);
    Files.writeString(
        directory.resolve("base.yaml"),
        "services: {redis: {image: $IMAGE, volumes: ['./redis.conf:/etc/redis.conf:ro']}}");

    Inventory found = read("include: [more.yaml, missing.yaml]\nservices: {loop: {extends: loop}}");

    assertThat(found.stores().getFirst().unflushed().possible()).containsExactly(Loss.atMost(60));
    assertThat(found.stores().getFirst().changes().getFirst().location())
        .hasToString("shop/redis.conf:2");
    assertThat(found.skipped()).hasSize(2);
    assertThat(found.toString()).doesNotContain("hunter2");
  }

  @Test
  void replicasOnOneHostAreOneStoreThatIsLostWithIt() throws DocumentException {
    Inventory found =
        read(
            """
            services:
              copy: {image: redis, command: redis-server --replicaof main 6379}
              main: {image: redis}
              watch: {image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=main]}
            """);

    assertThat(found.stores()).map(DataStore::id).containsExactly("compose/main");
    assertThat(Impact.of(found.stores().getFirst(), Failure.NODE).loss()).contains(Loss.ALL);
    assertThat(found.risks()).map(Risk::rule).containsExactly("sentinel-quorum-unreachable");
  }
}
