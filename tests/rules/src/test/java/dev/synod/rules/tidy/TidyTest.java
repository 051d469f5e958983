package dev.synod.rules.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Integration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sources of Synod are tidy. */
@Integration
@Tag("rules")
class TidyTest {
  private static SourceTree tree;

  @BeforeAll
  static void readTheSources() throws IOException {
    tree = SourceTree.ofThisProject();
  }

  @Test
  void theTreeIsTheProject() {
    assertThat(tree.paths()).contains("pom.xml", ".ci/run", "core/src/main/java");
    assertThat(tree.texts()).filteredOn(SourceText::isMainJava).hasSizeGreaterThan(20);
  }

  @Test
  void everyFileIsTidy() throws IOException {
    List<Finding> findings = new ArrayList<>(JavaChecks.syntax(tree.texts()));
    tree.texts().forEach(text -> findings.addAll(findings(text)));
    assertThat(findings).isEmpty();
  }

  private static List<Finding> findings(SourceText text) {
    List<Finding> findings = new ArrayList<>();
    findings.addAll(TextChecks.longLines(text));
    findings.addAll(TextChecks.leftovers(text));
    findings.addAll(TextChecks.machinePaths(text));
    findings.addAll(TextChecks.titles(text));
    findings.addAll(TextChecks.dependentSummaries(text));
    findings.addAll(EngineNames.in(text));
    findings.addAll(Spellings.in(text));
    return findings;
  }

  @Test
  void everyPackageHasItsManual() {
    assertThat(TreeChecks.manuals(tree)).isEmpty();
  }

  @Test
  void everyClassWithTestsHasANameThatTheBuildSelects() {
    assertThat(TreeChecks.unselectedTests(tree)).isEmpty();
  }

  @Test
  void everyProgramThatATestRequiresIsInstalled() {
    assertThat(RequiredTools.notInstalled(tree)).isEmpty();
  }

  @Test
  void everyLinkLeadsSomewhere() {
    assertThat(TreeChecks.deadLinks(tree)).isEmpty();
  }

  @Test
  void eachProductUsesOnlyThoseBelowIt() throws Exception {
    assertThat(PomChecks.upwardDependencies(tree)).isEmpty();
  }

  @Test
  void theModulesThatRunAnywhereBringNothingAlong() throws Exception {
    assertThat(PomChecks.foreignDependencies(tree)).isEmpty();
  }
}
