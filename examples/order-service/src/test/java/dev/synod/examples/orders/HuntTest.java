package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.example.depot.Depot;
import dev.synod.agent.Agent;
import dev.synod.junit.hunt.launch.Launch;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.EntryReader;
import dev.synod.junit.serial.Symptom;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Hunts in applications that use the starter, each in a JVM with the agent. */
@Large
@Integration
@Tag("soak")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class HuntTest {

  @TempDir Path folder;

  /** Runs the test class that its argument names. */
  static final class TestJvm {
    private TestJvm() {}

    public static void main(String[] arguments) {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(arguments[0]))
                  .build());
      System.exit(0);
    }
  }

  @Test
  void theOrderServiceHasNoFindingAndNoQuestion() throws Exception {
    // A second instance would double the time, and the other test has one.
    List<Entry> entries =
        hunt("-Dsynod.hunt.instances=1", TestJvm.class.getName(), CheckoutTest.class.getName());

    assertThat(alarms(entries, Alarm.Certainty.FINDING)).isEmpty();
    assertThat(alarms(entries, Alarm.Certainty.QUESTION)).isEmpty();
    assertThat(unreached(entries)).isEmpty();
    assertThat(all(entries, Entry.Tried.class).flatMap(each -> each.caveats().stream()))
        .as("the idle workers of several queues do not poll")
        .noneMatch(each -> each.contains("busy loop"));
  }

  @Test
  void onlyTheWrongUsesOfTheStarterAreReported() throws Exception {
    // Among the test classes, the application would count as test code.
    for (Class<?> type : Depot.class.getNestMembers()) {
      String name = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(folder.resolve(name).getParent());
      try (InputStream bytes = type.getResourceAsStream("/" + name)) {
        Files.copy(bytes, folder.resolve(name));
      }
    }
    Files.write(
        folder.resolve("depot.sql"),
        Depot.TABLES.stream()
            .map(table -> "create table " + table + " (id identity primary key, amount int);")
            .toList());

    List<Entry> entries =
        hunt(
            "-Dspring.sql.init.schema-locations=classpath:depot.sql",
            Launch.class.getName(),
            Depot.class.getName(),
            folder.toString());

    assertThat(alarms(entries, Alarm.Certainty.FINDING))
        .extracting(Map.Entry::getKey)
        .containsOnly("POST /unsafe", "POST /delayed", "POST /mislocked", "Work.overbill");
    assertThat(alarms(entries, Alarm.Certainty.QUESTION))
        .extracting(Map.Entry::getKey, each -> each.getValue().doubt())
        .containsOnly(
            tuple("POST /rejected", Symptom.DEAD_TASK.doubt()),
            tuple("POST /parked", Symptom.PARKED_SAGA.doubt()),
            tuple("POST /unresolved", Symptom.UNRESOLVED_REQUEST.doubt()),
            tuple("POST /locked", Symptom.EXPIRED_LEASE.doubt()),
            tuple("POST /mislocked", Symptom.EXPIRED_LEASE.doubt()),
            tuple("Work.broad", Symptom.BROAD_KEY.doubt()),
            tuple("Work.skip", Symptom.SKIPPED_JOB.doubt()));
    assertThat(unreached(entries)).containsOnly("task delayed");
    assertThat(
            all(entries, Entry.Tried.class)
                .flatMap(each -> each.alarms().stream())
                .flatMap(each -> each.steps().stream())
                .map(Alarm.Step::text))
        .contains("locks number")
        .noneMatch(text -> text.contains("synod_"));
  }

  private List<Entry> hunt(String... arguments) throws Exception {
    Path agent = Path.of(Agent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:" + agent,
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-Dsynod.hunt=" + folder,
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("log");
    Process jvm =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(jvm.waitFor()).isZero();
    } finally {
      jvm.destroy();
      System.out.println(Files.readString(log));
    }
    List<Entry> entries = new EntryReader(folder).next();

    assertThat(all(entries, Entry.NotTried.class)).isEmpty();
    assertThat(all(entries, Entry.Tried.class).map(Entry.Tried::trial))
        .isNotEmpty()
        .containsAll(
            all(entries, Entry.Planned.class).flatMap(each -> each.trials().stream()).toList());
    return entries;
  }

  private static List<Map.Entry<String, Alarm>> alarms(
      List<Entry> entries, Alarm.Certainty certainty) {
    return all(entries, Entry.Tried.class)
        .flatMap(tried ->
            tried.alarms().stream()
                .filter(alarm -> alarm.certainty() == certainty)
                .map(alarm -> Map.entry(tried.trial().operations().getFirst(), alarm)))
        .toList();
  }

  private static Set<String> unreached(List<Entry> entries) {
    Set<String> names = new TreeSet<>();
    all(entries, Entry.Declared.class)
        .flatMap(each -> each.operations().stream())
        .forEach(each -> names.add(each.name()));
    all(entries, Entry.Tried.class).forEach(each -> names.removeAll(each.trial().operations()));
    all(entries, Entry.Notified.class).forEach(each -> names.remove(each.listener()));
    return names;
  }

  private static <T> Stream<T> all(List<Entry> entries, Class<T> type) {
    return entries.stream().filter(type::isInstance).map(type::cast);
  }
}
