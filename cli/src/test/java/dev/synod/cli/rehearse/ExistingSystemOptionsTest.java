package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
class ExistingSystemOptionsTest {

  @ParameterizedTest
  @CsvSource({
    "@/postgresql.conf --only freeze, needs a replica",
    "@/postgresql.conf --only zone, slow-standby",
    "@/postgresql.conf --replicas 2 --only bulk-write, applies only to Patroni",
    "@/postgresql.conf --replicas 7, --replicas",
    "@/postgresql.conf --stay, require the directory of a design",
    "@/postgresql.conf --schema @/all.sql, switches databases",
    "@/postgresql.conf --schema @/shop.dump, pg_restore",
    "@/patroni.yml, patroni.yml: cannot read file",
    "@ --set ttl=20, require configuration files",
    "@ --client true, configuration files or --migration",
    "@ --migration present.yaml, requires --schema"
  })
  void invalidInputIsRejectedBeforeAnyNodeStarts(
      String arguments, String message, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("postgresql.conf"), "fsync = on");
    Files.writeString(folder.resolve("all.sql"), "\\connect shop");
    Files.writeString(folder.resolve("shop.dump"), "PGDMP");

    Synod.Outcome outcome =
        Synod.run(
            Stream.of(("rehearse " + arguments).split(" ", -1))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new));

    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).containsIgnoringWhitespaces(message);
  }
}
