package dev.synod.rules.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RequiredToolsTest {
  private static final String SCRIPT =
      """
      # jq:jq
      debian_packages='etcd:etcd-server
        node:nodejs'
      conda_packages="kube-apiserver:kubernetes:kubernetes-server=1"
      install_promtool() {
      """;

  @Test
  void aProgramThatIsNotInstalledIsFound() {
    assertThat(findings("  @RequiresTool({\n\"etcd\",\n\"jq\", \"nodejs\", \"psql\"})"))
        .extracting(Finding::message)
        .containsExactly(
            "requires jq; add it to build/launcher/test-programs",
            "requires nodejs; add it to build/launcher/test-programs",
            "requires psql; add it to build/launcher/test-programs");
  }

  @Test
  void installedProgramsTheirCompanionsAndTheBaseSystemAreAccepted() {
    assertThat(findings("@RequiresTool({\"node\", \"promtool\", \"kubectl\", \"sh\"})")).isEmpty();
  }

  @Test
  void aCommentRequiresNothing() {
    assertThat(findings(" * @RequiresTool(\"jq\")")).isEmpty();
  }

  private static List<Finding> findings(String source) {
    return RequiredTools.notInstalled(
        SourceTree.of(
            SourceText.of(RequiredTools.INSTALLER, SCRIPT), SourceText.of("ATest.java", source)));
  }
}
