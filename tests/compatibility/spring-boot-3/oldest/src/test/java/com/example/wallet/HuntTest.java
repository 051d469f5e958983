package com.example.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.EntryReader;
import dev.synod.junit.spring.Launch;
import dev.synod.junit.spring.SimulatedApplication;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A hunt on the oldest Spring Boot. It has its own JVM, because its hooks would affect other tests.
 */
public class HuntTest {

  public static void main(String[] arguments) {
    Launch.allPass(WalletCases.class);
  }

  @Test
  void aLostUpdateIsFoundAndGetsATest(@TempDir Path results) throws Exception {
    List<Entry> entries = hunt(results);

    assertThat(entries)
        .noneMatch(entry -> entry instanceof Entry.Omitted || entry instanceof Entry.NotTried)
        .contains(new Entry.Finished());
    assertThat(entries)
        .filteredOn(Entry.Tried.class::isInstance)
        .flatMap(entry -> ((Entry.Tried) entry).alarms())
        .anySatisfy(alarm -> {
          assertThat(alarm.certainty()).isEqualTo(Alarm.Certainty.FINDING);
          assertThat(alarm.anomaly().title()).containsIgnoringCase("lost update");
          assertThat(alarm.test()).isInstanceOf(Alarm.Source.class);
        });
  }

  private static List<Entry> hunt(Path results) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-D" + SimulatedApplication.PROPERTY + "=" + results);
    command.add("-Dsynod.hunt.generate=false");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), HuntTest.class.getName()));
    Path log = results.resolve("output.log");
    Process hunt =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean passed = hunt.waitFor(5, TimeUnit.MINUTES) && hunt.exitValue() == 0;
      assertThat(passed).as("%s", Files.readString(log)).isTrue();
    } finally {
      hunt.destroyForcibly();
    }
    return new EntryReader(results).next();
  }
}
