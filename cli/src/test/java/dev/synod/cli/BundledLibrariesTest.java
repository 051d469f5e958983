package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;

@Large
class BundledLibrariesTest {

  /** Version 2.21.4 corrects CVE-2026-54512 and CVE-2026-54513. */
  @Test
  void theJacksonOfCassandrasDriverIsNotTheVulnerableOneThatItAsksFor() {
    assertThat(new ObjectMapper().version())
        .isGreaterThanOrEqualTo(
            new Version(2, 21, 4, null, "com.fasterxml.jackson.core", "jackson-databind"));
  }
}
