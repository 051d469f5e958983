package dev.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import dev.synod.testing.Integration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Synod keeps the rules of the house. */
@Integration
@Tag("rules")
class RulesTest {
  private static final String ROOT = "dev.synod";

  private static JavaClasses classes;

  @BeforeAll
  static void readTheClassPath() {
    // A dependency on the benchmarks would skip the rules whenever the benchmarks do not compile.
    Path benchmarks =
        Path.of(
            "../../benchmarks/runner",
            System.getProperty("synod.build.directory", "target"),
            "classes/dev/synod");
    List<Location> locations = new ArrayList<>(Locations.ofPackage(ROOT));
    if (Files.isDirectory(benchmarks)) {
      locations.add(Location.of(benchmarks.toAbsolutePath().normalize()));
    }
    classes =
        new ClassFileImporter()
            .withImportOption(location -> !location.contains("/test-classes/"))
            .withImportOption(location -> !location.contains("-tests.jar"))
            // The agent contains a relocated copy of ASM, which is not our code.
            .withImportOption(location -> !location.contains("/dev/synod/agent/asm/"))
            .importLocations(locations);
  }

  static List<Rule> rules() {
    return Rule.all();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void nothingBreaksTheRule(Rule rule) {
    assertThat(rule.violations(ROOT, classes)).as(rule.description(ROOT)).isEmpty();
  }

  /** Otherwise the rules would hold because there is nothing to look at. */
  @Test
  void theClassPathHoldsTheCode() {
    assertThat(classes)
        .extracting(JavaClass::getPackageName)
        .contains("dev.synod.core.protocol", "dev.synod.core.history", "dev.synod.testing")
        .doesNotContain("dev.synod.rules");
  }
}
