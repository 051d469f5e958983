package com.example.shop;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.EntryReader;
import dev.synod.junit.hunt.result.Trial;
import dev.synod.testing.AnotherJvm;
import dev.synod.testing.Integration;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Verifies what a hunt finds in the calls of {@link SequentialShopTest}. */
@Integration
class ShopHuntTest {

  /** For each fault, the kind of a trial that finds it, and the methods that the trial calls. */
  private static final Map<String, String> FAULTS =
      Map.ofEntries(
          entry("lostUpdate", "RACE withdraw withdraw"),
          entry("allColumnsWritten", "RACE rename withdraw"),
          entry("checkThenAct", "RACE register register"),
          entry("payAgainstCancel", "RACE close close"),
          entry("writeSkew", "RACE leave leave"),
          entry("deleteAfterCheck", "RACE add removeIfEmpty"),
          entry("deadlock", "RACE move move"),
          entry("readSkew", "RACE move total"),
          entry("lockEndsBeforeCommit", "RACE book book"),
          entry("synchronizedOnTwoInstances", "RACE issue issue on two"),
          entry("selfInvocation", "CRASH tip"),
          entry("checkedExceptionCommits", "REFUSAL transfer"),
          entry("remoteEffectInTransaction", "CRASH pay"),
          entry("unsafeRetry", "CRASH ship"),
          entry("callerRetries", "RETRY deposit"),
          entry("dualWrite", "CRASH place"),
          entry("consumerRepeatsEffect", "REDELIVERY reviewed"),
          entry("earlyAcknowledgment", "REDELIVERY paid"),
          entry("catchHidesFailure", "REDELIVERY received"),
          entry("pollingSkipsRows", "RACE add add export"),
          entry("cacheEvictedEarly", "RACE describe description"),
          entry("localCache", "RACE describe description on two"),
          entry("stateOnOneInstance", "RACE claim claim on two"),
          entry("jobOnEachReplica", "RACE remind remind on two"));

  /** Runs the ordinary tests. The hunt takes place because of the JVM's options. */
  static final class OrdinaryTests {
    private OrdinaryTests() {}

    public static void main(String[] arguments) {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectClass(SequentialShopTest.class))
                  .build());
      System.exit(0);
    }
  }

  @Test
  void findsTwentyFourFaults(@TempDir Path results) throws Exception {
    List<Entry> entries = hunt("faulty", results);
    assertThat(FAULTS).hasSize(24);
    assertThat(trials(entries, Alarm.Certainty.FINDING)).containsAll(FAULTS.values());
    assertThat(trials(entries, Alarm.Certainty.QUESTION))
        .contains("RACE redeem redeem", "CRASH refund");
  }

  /** A claim without an outbox sends a reminder at most once, which is a gap of that repair. */
  @Test
  @Tag("soak")
  void findsNoRaceInTheRepairedShop(@TempDir Path results) throws Exception {
    assertThat(trials(hunt("repaired", results), Alarm.Certainty.FINDING))
        .containsExactly("CRASH remind");
  }

  private static List<Entry> hunt(String profile, Path directory) throws Exception {
    List<String> options =
        new ArrayList<>(
            List.of("-Dsynod.hunt=" + directory, "-Dspring.profiles.active=" + profile));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(each -> each.startsWith("-javaagent:") || each.startsWith("-Dsynod."))
        .forEach(options::add);
    AnotherJvm.run(OrdinaryTests.class, options);
    List<Entry> entries = new EntryReader(directory).next();
    assertThat(entries)
        .contains(new Entry.Finished())
        .noneMatch(each -> each instanceof Entry.NotTried)
        .noneMatch(each -> each instanceof Entry.TestEnded test && test.failure() != null);
    return entries;
  }

  private static List<String> trials(List<Entry> entries, Alarm.Certainty certainty) {
    List<String> trials = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry instanceof Entry.Tried tried
          && tried.alarms().stream().anyMatch(alarm -> alarm.certainty() == certainty)) {
        Trial trial = tried.trial();
        String methods =
            trial.operations().stream()
                .map(name -> name.substring(name.indexOf('.') + 1))
                .sorted()
                .collect(Collectors.joining(" "));
        trials.add(trial.kind() + " " + methods + (trial.instances() > 1 ? " on two" : ""));
      }
    }
    return trials;
  }
}
