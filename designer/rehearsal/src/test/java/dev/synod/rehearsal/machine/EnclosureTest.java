package dev.synod.rehearsal.machine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.Test;

class EnclosureTest {

  @Test
  void withoutLinuxOrRootTheMessageSuggestsAVmAndACiJob() {
    assertThatThrownBy(() -> Enclosure.requireLinuxRoot("Mac OS X", () -> "0"))
        .hasMessageContainingAll("Mac OS X", "Linux VM", "CI job");
    assertThatThrownBy(() -> Enclosure.requireLinuxRoot("Linux", () -> "1000"))
        .hasMessageContainingAll("sudo", "Linux VM", "CI job");
  }

  @Test
  @RequiresTool("sh")
  void refusedNamespacesAreReportedWithTheCauseAndTheRemedy() {
    ShellCommand refused = ShellCommand.of("sh", "-c", "echo Operation not permitted >&2; exit 1");

    assertThatThrownBy(() -> Enclosure.requireNamespaces(refused))
        .hasMessageContainingAll("need namespaces", "(Operation not permitted)", "Linux VM");
  }
}
