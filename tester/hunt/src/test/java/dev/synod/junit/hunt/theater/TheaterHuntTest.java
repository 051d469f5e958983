package dev.synod.junit.hunt.theater;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.junit.hunt.launch.HuntJvm;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Alarm.Certainty;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.testing.RequiresTool;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hunts once in the {@link Theater}, on PostgreSQL. Its partner is a socket of the test. */
@RequiresTool("pg_ctlcluster")
@Tag("agent")
class TheaterHuntTest {
  private static List<Entry> entries;

  @BeforeAll
  static void hunt(@TempDir Path folder) throws Exception {
    // PostgreSQL runs as another user if the test runs as root.
    assertThat(folder.toFile().setExecutable(true, false)).isTrue();
    try (ServerSocketChannel partner =
        ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
      partner.configureBlocking(false);
      Files.writeString(
          folder.resolve("application.properties"),
          """
          partner.port=%d
          spring.datasource.url=jdbc:postgresql://127.0.0.1:${partner.port}/theater
          spring.sql.init.schema-locations=classpath:hunt/theater.sql
          spring.sql.init.mode=always
          """
              .formatted(partner.socket().getLocalPort()));

      HuntJvm jvm = new HuntJvm(folder, Theater.class);
      jvm.copyApplication();
      entries = jvm.entriesOf(jvm.start(PostgresPrograms.installed().directory()));
      assertThat(partner.accept()).isNull();
    }
  }

  private static <T> List<T> all(Class<T> type) {
    return entries.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private static List<Alarm> alarms(String operation, Certainty certainty) {
    List<Entry.Tried> own =
        all(Entry.Tried.class).stream()
            .filter(each -> Set.copyOf(each.trial().operations()).equals(Set.of(operation)))
            .toList();
    assertThat(own)
        .as(
            "%s %s %s %s",
            all(Entry.Launched.class),
            all(Entry.NotGenerated.class),
            all(Entry.NotTried.class),
            all(Entry.Omitted.class))
        .isNotEmpty();
    return own.stream()
        .flatMap(each -> each.alarms().stream())
        .filter(each -> each.certainty() == certainty)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "POST /patrons/{id}/purchase, seats",
    "POST /entrance, visits",
    "POST /ushers/{id}/leave, present",
    "POST /tills/{id}, cash",
    "POST /jars/{id}, tips",
    "POST /fittings, ''",
    "Backstage.announce, ''",
    "Backstage.chargeRent, due",
    "Backstage.addFee, total",
    "Backstage.rate, stars"
  })
  void aFaultIsFoundWithTheRowsOfTheApplication(String operation, String column) {
    assertThat(alarms(operation, Certainty.FINDING))
        .filteredOn(each -> each.conditions().isEmpty())
        .flatMap(Alarm::changes)
        .extracting(Alarm.Change::column)
        .contains(column);
  }

  @ParameterizedTest
  @CsvSource({
    "POST /boxes/{id}, set chairs to 4 in the row box id=1",
    "POST /tours/{id}, set size to 1 in the row tour id=1",
    "POST /grants/{id}, set phase to Open",
    "POST /grants/{id}, set signed to true",
    "POST /lockers/{id}, inserted rows into locker",
    "Backstage.lend, a filter or a session blocked POST /props/{id}",
    "Backstage.count, published the event"
  })
  void aFindingSaysWhatSynodHasArranged(String operation, String condition) {
    assertThat(alarms(operation, Certainty.FINDING))
        .isNotEmpty()
        .allSatisfy(each -> assertThat(String.join(" ", each.conditions())).contains(condition));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /balconies/{id}",
        "POST /patrons/{id}/hold",
        "Backstage.remind",
        "Backstage.poll",
        "Backstage.expire",
        "Backstage.engrave",
        "Backstage.print"
      })
  void correctCodeHasNoFinding(String operation) {
    assertThat(alarms(operation, Certainty.FINDING)).isEmpty();
  }

  @Test
  void aRaceBehindAStubbedLockIsAQuestion() {
    assertThat(all(Entry.Launched.class).getFirst().notes())
        .filteredOn(note -> note.contains("a stub replaced"))
        .singleElement()
        .asString()
        .contains("StageLocks", "ConnectException");
    assertThat(alarms("POST /lamps/{id}", Certainty.FINDING)).isEmpty();
    assertThat(alarms("POST /lamps/{id}", Certainty.QUESTION))
        .anyMatch(each -> each.doubt().contains("StageLocks.tryLock"));
  }

  @Test
  void aCallThatHangsFailsOrIsDeniedIsNamed() {
    assertThat(all(Entry.NotGenerated.class))
        .extracting(each -> each.operation() + ": " + each.reason())
        .anyMatch(each -> each.matches("POST /up: .* abandoned after \\d+ s at Theater.java:\\d+"))
        .anyMatch(each -> each.matches("Backstage.apologize: .* UnsupportedOperationException .*"))
        .anyMatch(each -> each.matches("POST /fax: .* denied a connection .*"));
  }

  @Test
  void onlyAnEndpointThatCalculatesIsListedApart() {
    assertThat(all(Entry.NoWrite.class)).containsExactly(new Entry.NoWrite("POST /quote"));
  }

  @Test
  void callsThatShareATableButNoRowAreNamedAndNotTried() {
    List<String> pair = List.of("POST /entrance", "POST /issue");

    assertThat(entries).contains(new Entry.Unshared(pair));
    assertThat(all(Entry.Tried.class))
        .noneMatch(each -> each.trial().operations().containsAll(pair));
  }

  @Test
  void anInsertMeetsTheConditionThatItChanges() {
    assertThat(all(Entry.Tried.class))
        .anyMatch(each ->
            each.trial()
                .operations()
                .containsAll(List.of("POST /patrons/{id}/hold", "POST /patrons/{id}/purchase")));
  }

  @Test
  void aDeadlockDoesNotHideALostUpdate() {
    assertThat(all(Entry.Tried.class))
        .extracting(each -> each.alarms().stream().map(Alarm::symptom).toList())
        .filteredOn(symptoms -> symptoms.contains(Alarm.Symptom.DEADLOCK))
        .isNotEmpty()
        .allMatch(symptoms -> symptoms.contains(Alarm.Symptom.ROWS));
  }

  @Test
  void theBriefFormOfAStepHasTheKeyAndTheContestedColumn() {
    assertThat(alarms("POST /entrance", Certainty.FINDING).getFirst().steps())
        .extracting(Alarm.Step::brief)
        .contains(
            "select … from pass where id = 1 → visits=0",
            "update pass set visits=1 where id = 1 → 1 row");
  }

  @Test
  void eachRunStartsFromTheSameRows() {
    assertThat(all(Entry.NotTried.class)).isEmpty();
  }

  @Test
  void aJobMeetsARequestAtARowThatIsDue() {
    assertThat(all(Entry.Tried.class))
        .filteredOn(each ->
            each.trial()
                .operations()
                .containsAll(List.of("Backstage.expire", "POST /options/{id}")))
        .flatMap(Entry.Tried::alarms)
        .anyMatch(each ->
            each.certainty() == Certainty.FINDING
                && each.conditions().toString().contains("set ends to"));
  }

  @Test
  void aRaceThatNeedsTheSameEventTwiceIsAQuestion() {
    assertThat(alarms("Backstage.engrave", Certainty.QUESTION))
        .anyMatch(each -> each.doubt().contains("publishes this event twice"));
  }
}
