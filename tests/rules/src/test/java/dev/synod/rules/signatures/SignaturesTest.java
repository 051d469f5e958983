package dev.synod.rules.signatures;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.synod.testing.Integration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that use the libraries as they were released can go on doing so. */
@Integration
@Tag("rules")
class SignaturesTest {

  private static final String ROOT = "dev/synod/";

  /**
   * The published artifacts and the protocol API; what their signatures name of other modules comes
   * along.
   */
  private static final String[] LIBRARIES = {
    "dev.synod.patterns",
    "dev.synod.stores",
    "dev.synod.time",
    "dev.synod.partitioning",
    "dev.synod.junit",
    "dev.synod.agent",
    "dev.synod.micrometer",
    "dev.synod.kafka",
    "dev.synod.replicas",
    "dev.synod.spring",
    "dev.synod.core",
    "dev.synod.checker",
    "dev.synod.report",
    "dev.synod.simulator",
    "dev.synod.protocols.adapter",
    "dev.synod.protocols.store",
    "dev.synod.protocols.replication"
  };

  @ParameterizedTest
  @ValueSource(
      strings = {
        "61a0ad9",
        "af4c9a05",
        "4b79ef9e",
        "43871858",
        "0a254c921",
        "edf431041",
        "97bf3545d"
      })
  void everythingThatWasReleasedIsStillThere(String commit) throws IOException {
    byte[] released = released(commit);
    List<String> names = names(released);
    assertThat(names).hasSizeGreaterThan(200).contains("dev/synod/core/history/History");

    assertThat(Breaks.between(released, Signatures.of(names, ROOT, UnaryOperator.identity())))
        .as("removed or changed since the release; CONTRIBUTING.md, Compatibility, says more")
        .isEmpty();
  }

  @Test
  void simulatedTestsShowNoTypeOfTheSimulator() throws IOException {
    List<String> face = List.of(ROOT + "junit/Simulation");

    assertThat(names(Signatures.of(face, ROOT, UnaryOperator.identity())))
        .contains(ROOT + "junit/SimulatedRun", ROOT + "junit/Network")
        .noneMatch(name -> name.startsWith(ROOT + "simulator/"));
  }

  @Test
  void aNewRecordingLeavesOutInternalElements() throws IOException {
    JavaClasses types =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.synod.patterns.call", "dev.synod.patterns.work");
    byte[] recorded = Signatures.promisedBy(types, ROOT);
    byte[] today = Signatures.of(names(recorded), ROOT, UnaryOperator.identity());

    assertThat(names(recorded))
        .contains(ROOT + "patterns/call/Calls")
        .noneMatch(name -> name.endsWith("StrictMode"));
    assertThat(Breaks.between(recorded, today)).isEmpty();
    assertThat(Breaks.between(today, recorded))
        .anyMatch(removed -> removed.contains("checkResponsesWith"))
        .noneMatch(removed -> removed.contains("keyLifetime"));
  }

  @Test
  void eachBreakIsNamedAndAdditionsAreNone() throws IOException {
    String root = "broken/signatures/";
    byte[] released =
        Signatures.of(
            List.of(root + "released/Shop", root + "released/Gone"),
            root,
            name -> name.replace("/released/", "/today/"));
    byte[] today = Signatures.of(List.of(root + "today/Shop"), root, UnaryOperator.identity());

    String shop = "broken.signatures.today.Shop";
    assertThat(Breaks.between(released, today))
        .containsExactlyInAnyOrder(
            "broken.signatures.today.Gone: CLASS_REMOVED",
            shop + ".removed(int): METHOD_REMOVED",
            shop + ".otherArgument(java.util.List): METHOD_PARAMETER_GENERICS_CHANGED",
            shop + ".otherResult(): METHOD_RETURN_TYPE_GENERICS_CHANGED",
            shop + ".throwing(): METHOD_NOW_THROWS_CHECKED_EXCEPTION",
            shop + ".added(): METHOD_ADDED_TO_INTERFACE",
            shop + "$Counter.nowAbstract(): METHOD_NOW_ABSTRACT",
            shop + "$Counter.removed(): METHOD_REMOVED",
            shop + "$Shelf.bounded(java.lang.Class): CLASS_GENERIC_TEMPLATE_CHANGED",
            shop + "$NowAbstract: CLASS_NOW_ABSTRACT",
            shop
                + "$OneMoreComponent.Shop$OneMoreComponent(java.lang.String): CONSTRUCTOR_REMOVED");
  }

  private static byte[] released(String commit) throws IOException {
    try (InputStream jar = SignaturesTest.class.getResourceAsStream(commit + ".jar")) {
      return Objects.requireNonNull(jar).readAllBytes();
    }
  }

  private static List<String> names(byte[] jar) throws IOException {
    List<String> names = new ArrayList<>();
    try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(jar))) {
      for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
        names.add(entry.getName().replace(".class", ""));
      }
    }
    return names;
  }

  @Test
  @Tag("recording")
  void recordWhatIsThereNow() throws IOException {
    JavaClasses types =
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            // The agent contains a relocated copy of ASM.
            .withImportOption(location -> !location.contains("dev/synod/agent/asm/"))
            .importPackages(LIBRARIES);
    Files.write(Path.of("target", "released.jar"), Signatures.promisedBy(types, ROOT));
  }
}
