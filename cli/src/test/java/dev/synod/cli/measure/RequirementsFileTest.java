package dev.synod.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.BadInputException;
import dev.synod.design.requirements.Network.RoundTrip;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Requirements.Percentiles;
import dev.synod.inspection.timing.DiskTime;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequirementsFileTest {

  private static final RoundTrip TRIP = new RoundTrip(1.0, 1.5, 0.25);

  private static final List<Figure> FIGURES =
      List.of(
          Figure.Fsync.of(0.5, 4, "disk"),
          new Figure.WithinRegion(false, TRIP, "zones"),
          new Figure.BetweenRegions("us-east-1", "eu-west-1", TRIP, "there"),
          new Figure.BetweenRegions("eu-west-1", "us-east-1", TRIP, "back"));

  private static final String HEAD = "system: shop # 🎩\nregions: [us-east-1, eu-west-1]\n";
  private static final String DATA = "dataClasses: [{id: a, reads: 5}]";

  @TempDir private Path folder;

  private String written(String text, List<Figure> figures) throws Exception {
    Path file = Files.writeString(folder.resolve("requirements.yaml"), text);
    new RequirementsFile(file).write(figures, Instant.EPOCH);
    return Files.readString(file);
  }

  @Test
  void newFiguresStandBehindTheRegionsWithDateAndPlace() throws Exception {
    assertThat(written(HEAD + "# Ours.\n" + DATA, FIGURES))
        .isEqualTo(
            HEAD
                + """
                network:
                  # measured network.interZoneRttMs: 1970-01-01 00:00 UTC, zones
                  interZoneRttMs: {min: 1, avg: 1.5, mdev: 0.25}
                  rtt:
                    inline:
                      # measured network.rtt from us-east-1 to eu-west-1: 1970-01-01 00:00 UTC, there
                      - {from: us-east-1, to: eu-west-1, minMs: 1, avgMs: 1.5, mdevMs: 0.25}
                      # measured network.rtt from eu-west-1 to us-east-1: 1970-01-01 00:00 UTC, back
                      - {from: eu-west-1, to: us-east-1, minMs: 1, avgMs: 1.5, mdevMs: 0.25}
                nodes:
                  # measured nodes.fsyncMs: 1970-01-01 00:00 UTC, disk
                  fsyncMs: {p50: 0.5, p99: 4}
                # Ours.
                """
                + DATA);
  }

  @Test
  void eachEngineHasOnePointReadBesideTheOverridesOfTheUser() throws Exception {
    String nodes = "nodes:\n  overrides:\n    - {engine: MySQL, dataClass: a, storageGb: 9}\n";
    String once = written(HEAD + nodes + DATA, List.of(new Figure.PointRead("MySQL", 0.2, "old")));

    assertThat(
            written(
                once,
                List.of(
                    new Figure.PointRead("MySQL", 0.1, "new"),
                    new Figure.PointRead("PostgreSQL", 0.05, "other"))))
        .isEqualTo(
            HEAD
                + nodes
                + "    # measured nodes.overrides of MySQL: 1970-01-01 00:00 UTC, new\n"
                + "    - {engine: MySQL, pointReadMs: 0.1}\n"
                + "    # measured nodes.overrides of PostgreSQL: 1970-01-01 00:00 UTC, other\n"
                + "    - {engine: PostgreSQL, pointReadMs: 0.05}\n"
                + DATA);
  }

  @Test
  void onlyTheNumbersOfTheUserChange() throws Exception {
    String nodes =
        """
        nodes:
            # Ask Ann.
        %s    fsyncMs:
                p50:   %s   # the median
                p99: %s
            availability: 99.9%%
        """;

    assertThat(written(HEAD + nodes.formatted("", "2ms", "'20 ms'") + DATA, FIGURES.subList(0, 1)))
        .isEqualTo(
            HEAD
                + nodes.formatted(
                    "    # measured nodes.fsyncMs: 1970-01-01 00:00 UTC, disk\n", "0.5", "4")
                + DATA);
  }

  static Stream<String> layouts() {
    return Stream.of(
        HEAD + DATA + "\nnodes: {availability: 0.99, } # a\nnetwork: {} # b",
        HEAD + DATA + "\nnodes:\n  availability: 0.99 # without a last line break",
        HEAD + "network: {interZoneRttMs: {avg: 2}, rtt: {inline: []}} # a\n" + DATA,
        HEAD
            + """
            network:
              rtt:
                inline:
                - from: EU-WEST-1 # a
                  to: us-east-1
                  avgMs: 70ms
                # b
              intraZoneRttMs: {avg: 0.1}
            """
            + DATA,
        "---\nsystem: shop\n" + DATA + "\nregions:\n  - us-east-1 # a\n  - id: eu-west-1\n...\n",
        """
        {"system": "shop", "regions": ["us-east-1", "eu-west-1"],
         "dataClasses": [{"id": "a", "reads": 5}]}
        """,
        HEAD + "assumptionsAllowed: false\n" + DATA);
  }

  @ParameterizedTest
  @MethodSource("layouts")
  @Large
  void anyLayoutKeepsItsCommentsAndASecondRunAddsNothing(String text) throws Exception {
    String once = written(text, FIGURES);

    Requirements requirements = new RequirementsFile(folder.resolve("requirements.yaml")).read();
    assertThat(FIGURES).allMatch(figure -> figure.isIn(requirements));
    text.lines()
        .filter(line -> line.contains("#"))
        .forEach(line -> assertThat(once).contains(line.substring(line.indexOf('#'))));
    assertThat(written(once, FIGURES)).isEqualTo(once);
  }

  @Test
  @Large
  void eachExampleKeepsItsLines() throws Exception {
    try (Stream<Path> files = Files.walk(Synod.EXAMPLES, 2)) {
      for (Path example : files.filter(each -> each.endsWith("requirements.yaml")).toList()) {
        String text = Files.readString(example);
        assertThat(written(text, FIGURES.subList(0, 2)).lines())
            .containsSubsequence(
                text.lines()
                    .filter(line -> !line.matches(".*(fsyncMs|ZoneRttMs|(nodes|network): \\{).*"))
                    .toList());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aLinkedFileOfWindowsKeepsItsFormAndRights(String encoding) throws Exception {
    Charset charset = Charset.forName(encoding);
    Path real = folder.resolve("real.yaml");
    Files.writeString(real, "\uFEFF" + (HEAD + DATA).replace("\n", "\r\n"), charset);
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-------"));
    Path link = Files.createSymbolicLink(folder.resolve("requirements.yaml"), real);

    new RequirementsFile(link).write(FIGURES, Instant.EPOCH);

    assertThat(link).isSymbolicLink();
    assertThat(Files.getPosixFilePermissions(real)).hasSize(2);
    assertThat(Files.readString(real, charset))
        .startsWith("\uFEFFsystem")
        .contains("fsyncMs: {p50: 0.5, p99: 4}\r\n")
        .doesNotContainPattern("[^\r]\n");
  }

  @Test
  void aFileThatIsNoPlainYamlIsNotChanged() throws IOException {
    String text = "```yaml\n" + HEAD + DATA + "\n```\n";

    assertThatThrownBy(() -> written(text, FIGURES))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("cannot insert nodes.fsyncMs safely");
    assertThat(Files.readString(folder.resolve("requirements.yaml"))).isEqualTo(text);
  }

  @Test
  void aMeanKeepsTheSpreadOfTheFileAndSaysSo() {
    DiskTime mean = new DiskTime.Mean(1.632, "100 fsyncs");

    assertThat(Disks.figure(mean, "db", new Percentiles(7, 7)).map(Figure.Fsync::millis))
        .containsExactly(new Percentiles(1.632, 1.632));
    Figure.Fsync assumed = Disks.figure(mean, "db", null).findFirst().orElseThrow();
    assertThat(assumed.millis().p50()).isEqualTo(1);
    assertThat(assumed.source()).endsWith("the p99/p50 ratio is assumed");
  }
}
