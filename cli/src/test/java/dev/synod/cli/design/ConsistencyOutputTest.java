package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class ConsistencyOutputTest {
  @TempDir private Path directory;

  @Test
  void aCacheWeakensWhatClientsGetAndTheTotalNamesWhatItOmits() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("system.yaml"),
            """
            system: s
            regions: [us-east-1]
            engines: {have: [PostgreSQL]}
            dataClasses:
              - id: stock
                ops: [{id: get, kind: read, rate: 50}, {id: take, kind: rmw}]
                never: [negative]
                staleness: 10s
                readCache: {kind: in-process}
            services: [{id: app, endpoints: [{id: buy, rate: 5, calls: [stock.take]}]}]
            """);

    String summary = Synod.run("design", file.toString(), "-o", directory + "/out").out();

    assertThat(summary.replaceAll("\\s+", " "))
        .contains("The total omits the callers of `stock.get`.", "Needs Gets");
    assertThat(directory.resolve("out/decision.md"))
        .content()
        .contains(
            "| eventual for `get` (within 10 s); linearizable for `take` (`never: [negative]`) |",
            "| eventual for `get`; linearizable for `take` (cached reads up to 9 s old) |",
            "if zones are partitioned, writes need the primary and 1 other replica");
  }
}
