package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.Applications;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import dev.synod.testing.RequiresTool;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

/** This version runs beside commit edf431041, which the test compiles from the Git history. */
@Integration
@RequiresTool("git")
@Timeout(300)
@Essential
class ReleasedInstanceTest {

  private static final String COMMIT = "edf431041";
  private static final List<String> MODULES =
      List.of("patterns", "stores/jdbc", "stores/h2", "micrometer", "spring-boot-starter");

  private static URLClassLoader release;

  private final JdbcDataSource database = new JdbcDataSource();
  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final AtomicBoolean fails = new AtomicBoolean(true);

  @BeforeAll
  static void compileRelease(@TempDir Path directory) throws Exception {
    Path archive = directory.resolve("sources.zip");
    List<String> command = new ArrayList<>(List.of("git", "-C", "../..", "archive", "-o"));
    command.addAll(List.of(archive.toString(), COMMIT));
    MODULES.forEach(module -> command.add("library/" + module + "/src/main"));
    assumeTrue(new ProcessBuilder(command).start().waitFor() == 0, "the clone lacks " + COMMIT);
    Path sources = directory.resolve("sources");
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      for (String module : MODULES) {
        FileSystemUtils.copyRecursively(zip.getPath("library", module, "src/main/java"), sources);
        for (String name : List.of("dev", "db")) {
          Path resources = zip.getPath("library", module, "src/main/resources", name);
          if (Files.exists(resources)) {
            FileSystemUtils.copyRecursively(resources, sources.resolve(name));
          }
        }
      }
    }
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(
                entry -> !Path.of(entry).startsWith(Path.of("../..").toAbsolutePath().normalize()))
            .collect(Collectors.joining(File.pathSeparator));
    String[] arguments = {
      "-proc:none",
      "-nowarn",
      "-parameters",
      "-cp",
      libraries,
      "-sourcepath",
      sources.toString(),
      "-d",
      sources.toString(),
      "src/test/java/dev/synod/spring/call/Deployment.java"
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    release = new URLClassLoader(new URL[] {sources.toUri().toURL()}, new WithoutSynod());
  }

  /** Hides this version's classes, SQL scripts and service files from the release. */
  private static final class WithoutSynod extends ClassLoader {
    WithoutSynod() {
      super(ReleasedInstanceTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("dev.synod.")) {
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }

    @Override
    public @Nullable URL getResource(String name) {
      return name.contains("synod") ? null : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      return name.contains("synod") ? Collections.emptyEnumeration() : super.getResources(name);
    }
  }

  @AfterAll
  static void closeRelease() throws IOException {
    if (release != null) {
      release.close();
    }
  }

  @BeforeEach
  void createDatabase() {
    database.setURL(Applications.newDatabase());
  }

  /** Starts an instance, lets it work, and stops it. */
  private String on(String version, String kind, String argument) throws Exception {
    Class<?> type =
        version.equals("released")
            ? release.loadClass(Deployment.class.getName())
            : Deployment.class;
    Consumer<String> provider =
        key -> {
          keys.add(key);
          if (fails.get()) {
            throw new IllegalStateException("lost response");
          }
        };
    Scope mode = version.equals("strict") ? StrictMode.enable() : Scope.NONE;
    try (mode;
        var instance =
            (AutoCloseable)
                type.getConstructor(DataSource.class, Consumer.class)
                    .newInstance(database, provider)) {
      return (String) type.getMethod("apply", List.class).invoke(instance, List.of(kind, argument));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "saga", "request"})
  void workFromBeforeTheSwitchKeepsItsKeyThroughADeploymentAndARollback(String kind)
      throws Exception {
    for (String first : List.of("released", "upgraded")) {
      keys.clear();
      fails.set(true);
      for (String version : List.of(first, "upgraded", "strict", "released", "strict")) {
        assertThat(on(version, kind, first)).contains("lost response");
      }
      fails.set(false);

      assertThat(on("released", kind, first)).isEqualTo("done");
      assertThat(keys).hasSize(6).containsOnly(keys.getFirst());
    }
  }

  @Test
  void strictModeReportsThatTheKeysOfAReleasedSagaHaveAnUnknownAge() throws Exception {
    on("released", "saga", "17");
    try (var log = LibraryLog.of(Sagas.class)) {
      on("strict", "saga", "17");
      on("strict", "saga", "17");

      assertThat(log.text()).containsOnlyOnce("the age of its idempotency keys is unknown");
    }
  }

  @ParameterizedTest
  @CsvSource({"task, has format 2", "saga, has version", "request, has version 2"})
  void theReleaseLeavesStrictWorkAloneAndThisVersionFinishesItWithItsKey(String kind, String reason)
      throws Exception {
    assertThat(on("strict", kind, "17")).contains("lost response");
    fails.set(false);

    assertThat(on("released", kind, "17")).contains(reason);
    assertThat(keys).hasSize(1);

    assertThat(on("upgraded", kind, "17")).isEqualTo("done");
    assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
    if (!kind.equals("task")) {
      assertThat(on("released", kind, "17")).isEqualTo("done");
    }
  }

  @ParameterizedTest
  @CsvSource({"released, strict", "strict, released"})
  void bothVersionsReplayTheOthersResponseToUnsortedJson(String first, String second)
      throws Exception {
    String unsorted = "{\"to\":1,\"from\":2}";

    assertThat(List.of(on(first, "json", unsorted), on(second, "json", unsorted)))
        .containsOnly("done");
  }
}
