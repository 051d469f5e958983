package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.ReadCache;
import dev.synod.rehearsal.RehearsalPlan;
import dev.synod.testing.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class RehearsalFolderTest {

  @TempDir private Path directory;

  @Test
  void theDatabaseBehindAManagedCacheIsRehearsedAlone() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("system.yaml"),
            """
            system: catalog
            regions: [us-east-1]
            engines: {have: [PostgreSQL, ElastiCache], avoid: [Redis]}
            dataClasses:
              - {id: products, reads: 100, writes: 10, never: [lost], staleness: 60s, readCache: true}
            """);
    Path out = directory.resolve("out");
    assertThat(Synod.run("design", file.toString(), "-o", out.toString()).status()).isZero();
    RehearsalFolder folder = new RehearsalFolder(out);
    Design design = folder.design();

    RehearsalPlan plan =
        folder.with(ReadCache.removedFrom(design), directory.resolve("alone")).plan(Set.of("none"));

    assertThat(design.deployments().getLast().engine()).isEqualTo("Amazon ElastiCache");
    assertThat(plan.operations()).containsOnlyKeys(design.deployments().getFirst().id());
    assertThat(plan.services()).isEmpty();
  }
}
