package dev.synod.junit.hunt.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.launch.HuntJvm;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.testing.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
@Tag("agent")
class WorkerHuntTest {

  @Test
  void aServiceWithoutWebLibrariesGetsTrials(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("schema.sql"), "create table vote (name varchar(99))");
    HuntJvm jvm = new HuntJvm(folder, Worker.class);
    jvm.copyApplication();

    Process process =
        jvm.start(
            folder,
            library ->
                !library.matches(
                    ".*(-web|servlet|tomcat(?!-embed-el)|security|-rest|-http|cloud)[^/]*jar"));

    var entries = jvm.entriesOf(process);

    assertThat(entries)
        .as("%s", entries)
        .filteredOn(Entry.Tried.class::isInstance)
        .flatMap(each -> ((Entry.Tried) each).alarms())
        .extracting(Alarm::certainty)
        .contains(Alarm.Certainty.FINDING);
  }
}
