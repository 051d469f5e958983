package dev.synod.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.design.requirements.Network;
import dev.synod.design.requirements.Network.RoundTrip;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundTripsTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [{id: west, zones: [a, b]}, {id: east, zones: [a]}]
      dataClasses: [{id: orders, reads: 5}]
      """;

  @TempDir private Path folder;

  private Path file;

  @BeforeEach
  void write() throws IOException {
    file = Files.writeString(folder.resolve("requirements.yaml"), REQUIREMENTS);
  }

  private Synod.Outcome measure(String options) {
    return Synod.run(
        Stream.concat(Stream.of("measure", folder.toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }

  private static Machine host(String zone, String name) {
    return new Machine.Host(new Machine.Place("west", zone), name);
  }

  @Test
  void theSlowestPairCountsAndALostOneIsUnknown() {
    String output =
        """
        Welcome.
        @1 5 packets transmitted, 4 packets received, 20.0% packet loss
        @0 5 packets transmitted, 5 received, 0% packet loss, time 812ms
        @0 rtt min/avg/max/mdev = 0.510/0.620/0.900/0.110 ms
        @1 round-trip min/avg/max/stddev = 1.100/1.250/1.500/0.090 ms
        @2 5 packets transmitted, 0 received, 100% packet loss, time 830ms
        """;

    List<Trip> trips =
        Pings.trips(
            host("a", "m"), List.of(host("b", "x"), host("b", "y"), host("a", "z")), output);

    assertThat(trips.getLast().millis()).isNull();
    assertThat(trips.getLast().note()).contains("100% packet loss");
    assertThat(RoundTrips.figures(trips))
        .containsExactly(
            new Figure.WithinRegion(
                false,
                new RoundTrip(1.1, 1.25, 0.09),
                "from m in west/a to y in west/b, 4 of 5 pings"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --machine 127.0.0.1                                | --machine: missing location. Use REGION/ZONE=HOST
          --machine wets=127.0.0.1                           | --machine: unknown region "wets";
          --here west/c --machine east=127.0.0.1             | --here: unknown zone "c"; expected
          --machine west=127.0.0.1                           | a round trip needs two hosts
          --here west --machine west/b=127.0.0.1             | two hosts are in west. Specify the zone of each
          --machine west=127.0.0.1 --machine east=a@127.0.0.1 | 127.0.0.1 is listed more than once
          --here west --machine east=-v                      | found "-v", expected a host name or IP address
          --here west --machine east=a;b                     | found "a;b", expected a host name or IP address
          --here west --machine east=ann:secret@127.0.0.1    | expected a host name or IP address
          --here west --machine east=redis://:secret@db      | must not contain a password
          --here west --machine east=redis://db              | redis://db is not listed in databases.txt
          --ssh-config none                                  | --ssh-config: no such file: none
          --commits 5                                        | --commits: found 5, expected 0, or 20 to 1200
          --time-limit 0                                     | --time-limit: found 0s, expected 1s
          --yes                                              | databases.txt: no such file. This command takes
          """)
  @Large
  void badOptionsGetOneClearError(String options, String error) {
    Synod.Outcome outcome = measure(options);

    assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(outcome.err()).hasLineCount(1).contains(error).doesNotContain("secret");
    assertThat(file).hasContent(REQUIREMENTS);
  }

  /** The machine refuses ssh, so only the way from here is known. */
  @Test
  @RequiresTool("ping")
  void whatIsKnownIsWrittenAndTheRestIsUnknown() throws Exception {
    Path config = Files.writeString(folder.resolve("ssh"), "ProxyCommand false\n");

    Synod.Outcome outcome =
        measure(
            "--seconds 1 --here west/a --machine west/a=127.0.0.1 --machine east=127.0.0.2"
                + " --ssh-config "
                + config);

    assertThat(outcome.status()).as(outcome.err()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(outcome.out()).contains("5 pings", "unknown: ");
    Network network = new RequirementsFile(file).read().network();
    assertThat(network.intraZoneRttMs()).isNotNull();
    assertThat(network.interZoneRttMs()).isNull();
    assertThat(network.rtt().inline()).extracting(Network.Link::to).containsExactly("east");
  }

  @Test
  @Tag("rehearsal")
  @RequiresTool("sshd")
  void machinesPingEachOtherAndCompleteTheRequirements() throws Exception {
    int port = Ports.free();
    Program.runScript(folder, "ssh-keygen -q -t ed25519 -N '' -f key; mkdir -p /run/sshd");
    String start =
        """
        exec "$(command -v sshd)" -D -e -f /dev/null -h "$PWD/key" -p %d -o ListenAddress=127.0.0.1 \
          -o PidFile=none -o StrictModes=no -o AuthorizedKeysFile="$PWD/key.pub"
        """;
    Path config = folder.resolve("ssh");
    Files.writeString(
        config,
        """
        HostName 127.0.0.1
        Port %1$d
        IdentityFile %2$s/key
        IdentitiesOnly yes
        UserKnownHostsFile %2$s/known
        StrictHostKeyChecking accept-new
        """
            .formatted(port, folder));
    try (Program sshd = Program.start(folder, List.of("sh", "-c", start.formatted(port)))) {
      sshd.await(() -> {
        Program.runScript(folder, "ssh -F ssh -o BatchMode=yes any true");
        return true;
      });

      Synod.Outcome outcome =
          measure(
              "--seconds 1 --machine west/a=127.0.0.1 --machine west/b=127.0.0.2"
                  + " --machine east=127.0.0.3 --ssh-config "
                  + config);

      assertThat(outcome.status()).as(outcome.out()).isEqualTo(ExitStatus.DONE);
    }
    Network network = RequirementsReader.read(file).network();
    assertThat(network.interZoneRttMs()).isNotNull();
    assertThat(network.rtt().inline()).hasSize(2);
  }
}
