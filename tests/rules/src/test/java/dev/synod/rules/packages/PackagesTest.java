package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever has the packages needs no sources of Synod. */
@RequiresTool("sh")
@ExtendWith(SharedPackages.class)
@Essential
class PackagesTest {

  private static final Pattern OWN_DEPENDENCY =
      Pattern.compile("<dependency>\\s*<groupId>dev.synod</groupId>\\s*<artifactId>([^<]*)");

  @TempDir private Path folder;

  private final Packages packages;

  PackagesTest(Packages packages) {
    this.packages = packages;
  }

  @Test
  void aNewProjectTakesALockWithTheLibrariesOfTheRepository() throws Exception {
    Path project = Files.createDirectories(folder.resolve("shop/src/main/java/shop"));
    Files.writeString(
        project.resolve("Shop.java"),
"""
        package shop;

        import dev.synod.patterns.lock.DistributedLock;
        import dev.synod.patterns.store.Capabilities.Durability;
        import dev.synod.stores.h2.H2Store;
        import java.nio.file.Path;
import java.security.MessageDigest;

        public final class Shop {
          public static void main(String[] arguments) throws Exception {
            try (var store = H2Store.open(Path.of("locks").toAbsolutePath(), Durability.POWER_LOSS)) {
              DistributedLock.over(store).run("stock", () -> System.out.println("held the lock"));
            }
          }
        }
""");
    Path shop = folder.resolve("shop");
    Files.writeString(shop.resolve("pom.xml"), pom());
    Files.writeString(shop.resolve("settings.xml"), settings());
    Run run =
        Packages.run(
            shop,
            List.of(Packages.wrapper(), "-B", "-q", "-s", "settings.xml", "compile", "exec:exec"));

    assertThat(run.output()).containsPattern("(?m)^held the lock$");
    assertThat(run.status()).as(run.output()).isZero();
    assertThat(folder.resolve("maven/dev/synod/synod-patterns")).isDirectory();
    assertThat(folder.resolve("maven/dev/synod/synod")).doesNotExist();
  }

  private String pom() throws IOException {
    return """
    <project xmlns="http://maven.apache.org/POM/4.0.0">
      <modelVersion>4.0.0</modelVersion>
      <groupId>shop</groupId>
      <artifactId>shop</artifactId>
      <version>1</version>
      <properties>
        <maven.compiler.release>21</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <exec.executable>%s</exec.executable>
        <exec.args>-cp %%classpath shop.Shop</exec.args>
      </properties>
      <repositories>
        <repository>
          <id>synod</id>
          <url>%s</url>
        </repository>
      </repositories>
      <dependencyManagement>
        <dependencies>
          <dependency>
            <groupId>dev.synod</groupId>
            <artifactId>synod-bom</artifactId>
            <version>%s</version>
            <type>pom</type>
            <scope>import</scope>
          </dependency>
        </dependencies>
      </dependencyManagement>
      <dependencies>
        <dependency>
          <groupId>dev.synod</groupId>
          <artifactId>synod-store-h2</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <version>%s</version>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <version>%s</version>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>%s</version>
          </plugin>
        </plugins>
      </build>
    </project>
    """
        .formatted(
            Packages.java(),
            packages.repository().toUri(),
            Packages.version(),
            Packages.plugin("maven-resources-plugin"),
            Packages.plugin("maven-compiler-plugin"),
            Packages.plugin("exec-maven-plugin"));
  }

  /** A local repository of the project's own; what this machine has is not fetched again. */
  private String settings() {
    return """
    <settings>
      <localRepository>%s</localRepository>
      <mirrors>
        <mirror>
          <id>machine</id>
          <mirrorOf>central</mirrorOf>
          <url>%s</url>
        </mirror>
      </mirrors>
    </settings>
    """
        .formatted(
            folder.resolve("maven"), Path.of(System.getProperty("synod.maven.repository")).toUri());
  }

  @Test
  @RequiresTool("unzip")
  void theZipIsAPluginForClaudeCode() throws Exception {
    Path home = packages.installed();

    assertThat(home.resolve("skills/idempotency/SKILL.md")).isNotEmptyFile();
    assertThat(home.resolve("agents/distributed-systems.md")).isNotEmptyFile();
    assertThat(home.resolve(".mcp.json")).content().contains("${CLAUDE_PLUGIN_ROOT}/bin/synod\"");
    assertThat(home.resolve(".claude-plugin/plugin.json")).content().contains(Packages.version());
    assertThat(home.resolve(".claude-plugin/marketplace.json")).content().contains("\"./\"");
  }

  @Test
  void theSameJarsGiveTheSamePackages() throws Exception {
    Packages again = Packages.make(Files.createDirectory(folder.resolve("again")));

    try (Stream<Path> files = Files.walk(packages.folder())) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      assertThat(all).hasSizeGreaterThan(50);
      for (Path file : all) {
        assertThat(again.folder().resolve(packages.folder().relativize(file)))
            .hasSameBinaryContentAs(file);
      }
    }
  }

  @Test
  void everyPomHasWhatMavenCentralDemands() throws Exception {
    Packages.copyPoms(folder);
    Set<String> artifacts = artifacts();
    Run run =
        Packages.maven(
            folder,
            "-Drevision=1.2.3",
            "-Dsynod.sources=https://example.org/synod.git",
            "-pl",
            ":" + String.join(",:", artifacts),
            "-am",
            "flatten:flatten");

    assertThat(run.status()).as(run.output()).isZero();
    List<Path> poms =
        files(folder, "-1.2.3.pom").stream()
            .filter(pom -> artifacts.contains(pom.toFile().getName().replace("-1.2.3.pom", "")))
            .toList();
    assertThat(poms).hasSameSizeAs(artifacts).hasSizeGreaterThan(12);
    for (Path pom : poms) {
      assertThat(pom)
          .content()
          .contains("<name>", "<description>", "<license>", "<developer>", "<scm")
          .contains("\n  <url>https://example.org/synod.git</url>")
          .contains("<connection>scm:git:https://example.org/synod.git</connection>")
          .doesNotContain("SNAPSHOT", "${");
    }
  }

  @Test
  void withoutAnAddressOfTheSourcesAPomNamesNone() throws Exception {
    assertThat(files(packages.repository(), ".pom"))
        .hasSizeGreaterThan(12)
        .allSatisfy(pom ->
            assertThat(pom)
                .content()
                .doesNotContain("<parent>", "<scm", "${", "<url/>")
                .doesNotContainPattern("<url>(?!https://www.apache.org/licenses/)"));
  }

  @Test
  void theRepositoryHasTheLibrariesOfTheBomAndWhatTheyUse() throws Exception {
    Set<String> needed = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of("synod-bom"));
    while (!open.isEmpty()) {
      String artifact = open.remove();
      if (needed.add(artifact)) {
        OWN_DEPENDENCY
            .matcher(Files.readString(published(artifact, ".pom")))
            .results()
            .forEach(match -> open.add(match.group(1)));
      }
    }

    assertThat(artifacts()).isEqualTo(needed).contains("synod-checker");
    needed.remove("synod-bom");
    assertThat(needed).allSatisfy(name -> assertThat(published(name, ".jar")).isNotEmptyFile());
    assertThat(published("synod-bom", ".pom"))
        .content()
        .containsOnlyOnce("<dependencies>")
        .doesNotContainPattern("<groupId>(?!dev.synod<)");
  }

  @ParameterizedTest
  @CsvSource({"MD5, .md5", "SHA-1, .sha1", "SHA-256, .sha256"})
  void everyFileHasItsChecksum(String algorithm, String ending) throws Exception {
    for (String kind : List.of(".pom", ".jar")) {
      List<Path> files = files(packages.repository(), kind);
      assertThat(files).hasSizeGreaterThan(12);
      for (Path file : files) {
        byte[] sum = MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file));
        assertThat(Path.of(file + ending)).hasContent(HexFormat.of().formatHex(sum));
      }
    }
  }

  @Test
  void anOrdinaryDeploymentHasResolvedPoms() throws Exception {
    Packages.copyPoms(folder);
    Path deployed = folder.resolve("deployed");
    Run run =
        Packages.maven(
            folder,
            "-Drevision=1.2.3",
            "-Dmaven.test.skip=true",
            "-Dmaven.install.skip=true",
            // A deployment leaves metadata in the local repository.
            "-Dmaven.repo.local=" + folder.resolve("maven"),
            "-Dmaven.repo.local.tail=" + System.getProperty("synod.maven.repository"),
            "-DaltDeploymentRepository=test::" + deployed.toUri(),
            "-pl",
            "build/bom,core",
            "-am",
            "deploy");

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(deployed.resolve("dev/synod/synod-core/1.2.3/synod-core-1.2.3.jar")).exists();
    assertThat(files(deployed, ".pom"))
        .hasSizeGreaterThan(2)
        .allSatisfy(pom ->
            assertThat(pom)
                .content()
                .contains("\n  <version>1.2.3</version>")
                .doesNotContain("<parent>", "${"));
  }

  private Set<String> artifacts() throws IOException {
    try (Stream<Path> all = Files.list(packages.repository().resolve("dev/synod"))) {
      return new TreeSet<>(all.map(path -> path.getFileName().toString()).toList());
    }
  }

  private Path published(String artifact, String ending) {
    return packages
        .repository()
        .resolve(
            "dev/synod/%1$s/%2$s/%1$s-%2$s%3$s".formatted(artifact, Packages.version(), ending));
  }

  private static List<Path> files(Path directory, String ending) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  @Test
  void everyJarNamesTheModuleThatItsPackagesBelongTo() throws Exception {
    String ending = Packages.version() + ".jar";
    try (Stream<Path> files = Files.walk(packages.repository())) {
      List<Path> jars = files.filter(file -> file.toString().endsWith(ending)).toList();
      assertThat(jars).hasSizeGreaterThan(12);
      for (Path jar : jars) {
        ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
        assertThat(module.packages())
            .as(module.name())
            .allMatch(name -> (name + ".").startsWith(module.name() + "."));
      }
    }
  }
}
