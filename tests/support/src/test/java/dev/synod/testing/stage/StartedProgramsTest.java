package dev.synod.testing.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartedProgramsTest {

  @ParameterizedTest
  @CsvSource({
    "/usr/bin/setsid /bin/sh -c exec 3<&0; exec sh /jdk/bin/java kafka.Kafka, servers",
    "/jdk/bin/java -cp /srv/synod Main, jvms",
    "/project/mvnw -B test, builds",
    "sh ./gradlew test, builds",
    "mvn package, builds",
    "/project/synod test, builds",
    "git -C /srv/synod status,",
    "sh -ec kill -STOP 7,"
  })
  void aCommandHasOneKindOrNone(String command, @Nullable String kind) {
    assertThat(StartedPrograms.kindOf(command)).isEqualTo(Optional.ofNullable(kind));
  }
}
