package dev.synod.driver.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildToolTest {

  private Path folder;

  @BeforeEach
  void resolveLinks(@TempDir Path temporary) throws IOException {
    folder = temporary.toRealPath();
  }

  @Test
  void aModuleIsBuiltFromTheTopOfItsReactorWithTheModulesBelowIt() throws IOException {
    Files.writeString(folder.resolve("pom.xml"), pom("services/shop"), StandardCharsets.UTF_16);
    write("services/shop/pom.xml", "\uFEFF" + pom("\r\n api/pom.xml\r\n"));
    write("services/shop/api/pom.xml", "<project/>");
    write("samples/pom.xml", "<project/>");

    BuildTool tool = BuildTool.of(folder.resolve("services/shop"), List.of());

    assertThat(tool.workingDirectory()).isEqualTo(folder);
    assertThat(tool.arguments(folder.resolve("scratch"), List.of("-Pci")))
        .endsWith(
            "--projects",
            Path.of("services/shop") + "," + Path.of("services/shop/api"),
            "--also-make",
            "-Pci",
            "test");
    assertThat(BuildTool.of(folder.resolve("services/shop/api"), List.of()).root())
        .isEqualTo(folder);
    assertThat(BuildTool.of(folder.resolve("samples"), List.of()).root())
        .isEqualTo(folder.resolve("samples"));
  }

  private static String pom(String module) {
    return "<project xmlns='http://maven.apache.org/POM/4.0.0'><modules><module>%s</module>"
            .formatted(module)
        + "</modules></project>";
  }

  @Test
  void aProjectWithBothBuildsUsesGradleIfItsFileIsNamed() throws IOException {
    write("settings.gradle.kts", "");
    write("shop/pom.xml", "");
    Path script = write("shop/build.gradle", "");

    assertThat(BuildTool.of(folder.resolve("shop"), List.of())).isInstanceOf(Maven.class);
    assertThat(BuildTool.of(script, List.of()))
        .isEqualTo(new Gradle(folder.resolve("shop"), folder));
  }

  @Test
  void aWrapperThatWouldDownloadItsJarIntoTheProjectIsNotUsed() throws IOException {
    write("pom.xml", "");
    write(".mvn/wrapper/maven-wrapper.properties", "");
    Path wrapper = write("mvnw", "wget -O .mvn/wrapper/maven-wrapper.jar");
    BuildTool tool = BuildTool.of(folder, List.of());
    Path scratch = folder.resolve("scratch");

    assertThat(tool.launchers(scratch, Map.of())).singleElement().asString().contains("scratch");
    assertThat(scratch.resolve("wrapper/.mvn/wrapper/maven-wrapper.properties"))
        .hasSameTextualContentAs(Path.of("../../.mvn/wrapper/maven-wrapper.properties"));

    write(".mvn/wrapper/maven-wrapper.jar", "");
    assertThat(tool.launchers(scratch, Map.of()).getFirst()).endsWith(wrapper.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, <java.version> 21 </java.version>",
    "pom.xml, <!-- <release>17</release> --><maven.compiler.release>21",
    "build.gradle, sourceCompatibility = JavaVersion.VERSION_21",
    "build.gradle.kts, languageVersion = JavaLanguageVersion.of(21)"
  })
  void theReleaseIsReadFromTheBuildFileOfTheParent(String file, String text) throws IOException {
    write(file, text);

    assertThat(Jdks.releaseOf(List.of(folder.resolve("module"), folder))).hasValue(21);
  }

  @Test
  void anInstalledJdkOfTheReleaseComesFirst() throws IOException {
    write("bin/javac", "");
    write("release", "JAVA_VERSION=\"18.0.2\"");

    assertThat(Jdks.inOrder(Map.of("JAVA_HOME_18_X64", folder.toString()), OptionalInt.of(18)))
        .containsExactly(folder, Jdks.own());
  }

  @Test
  void theUsersJdkComesFirstUnlessItIsTooOld() throws IOException {
    write("bin/javac", "");
    Map<String, String> environment = Map.of("SYNOD_USER_JAVA_HOME", folder.toString());

    write("release", "JAVA_VERSION=\"17.0.15\"");
    assertThat(Jdks.inOrder(environment, OptionalInt.empty())).containsExactly(folder, Jdks.own());
    write("release", "JAVA_VERSION=\"11.0.2\"");
    assertThat(Jdks.inOrder(environment, OptionalInt.empty())).containsExactly(Jdks.own());
  }

  @ParameterizedTest
  @CsvSource({
    "ShopTest,      a/b/ShopTest.class,        true",
    "ShopTest,      a/b/ShopTest$Nested.class, true",
    "ShopTest,      a.b.ShopTest,              true",
    "ShopTest,      a/b/PetShopTest.class,     false",
    "ShopTest,      a/b/ShopTests.class,       false",
    "*IT,           a/b/ShopIT.class,          true",
    "*IT,           a/b/ShopTest.class,        false",
    "a.b.*,         a/b/c/ShopTest.class,      true",
    "a.c.ShopTest,  a/b/ShopTest.class,        false",
  })
  void aPatternSelectsWholeNames(String pattern, String file, boolean selected) {
    assertThat(file.matches(new TestSelection(List.of("Other", pattern)).regex()))
        .isEqualTo(selected);
  }

  /** The extension is copied class by class, and must not lose one when it grows. */
  @Test
  void theExtensionHasAllClassesOfItsPackage() throws IOException {
    String extension = "dev/synod/driver/maven";
    Maven.of(folder, List.of()).arguments(folder, List.of());

    try (var sources = Files.list(Path.of("src/main/java", extension))) {
      assertThat(sources.map(file -> file.getFileName().toString().replace(".java", ".class")))
          .filteredOn(name -> !name.startsWith("package-info"))
          .isNotEmpty()
          .allMatch(name -> Files.exists(folder.resolve(Path.of("extension", extension, name))));
    }
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }
}
