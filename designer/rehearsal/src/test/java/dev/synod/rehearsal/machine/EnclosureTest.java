package dev.synod.rehearsal.machine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EnclosureTest {

  @Test
  void withoutLinuxOrRootTheMessageSuggestsAVmAndACiJob() {
    assertThatThrownBy(() -> Enclosure.requireLinuxRoot("Mac OS X", () -> "0"))
        .hasMessageContainingAll("Mac OS X", "Linux VM", "CI job");
    assertThatThrownBy(() -> Enclosure.requireLinuxRoot("Linux", () -> "1000"))
        .hasMessageContainingAll("sudo", "Linux VM", "CI job");
  }
}
