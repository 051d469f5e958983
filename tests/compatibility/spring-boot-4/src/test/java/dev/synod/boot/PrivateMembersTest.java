package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.reflect.PrivateMember;
import dev.synod.testing.Large;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Resolves each {@link PrivateMember} in the libraries that a version of Spring Boot selects. A
 * member may be listed as missing only if its users check for it, or if its class is missing too.
 */
@Large
class PrivateMembersTest {

  @Test
  void theCurrentSpringBootLacksOnlyMembersThatHaveSuccessors() throws IOException {
    assertThat(missingIn("../libraries"))
        .containsExactlyInAnyOrder("ProtocolExec.httpProcessor", "ConcurrentBag.threadList");
  }

  @Test
  void theOldestSpringBootLacksOnlyWhatWasAddedLater() throws IOException {
    assertThat(missingIn("../libraries/oldest"))
        .containsExactlyInAnyOrder(
            "DefaultRedisCacheWriter.asynchronousWrites",
            "DefaultRestClient",
            "DefaultRestClientBuilder",
            "JdkClientHttpRequestFactory",
            "ReactorClientHttpRequestFactory",
            "JdkClientHttpConnector.readTimeout",
            "MainClientExec.httpProcessor",
            "ConcurrentBag.threadLocalList");
  }

  /** Returns the declared classes and members that the libraries of a module lack. */
  private static List<String> missingIn(String module) throws IOException {
    List<String> missing = new ArrayList<>();
    try (URLClassLoader libraries = librariesOf(module)) {
      for (PrivateMember member : PrivateMember.values()) {
        for (String type : member.classes()) {
          String name = type.substring(type.lastIndexOf('.') + 1);
          try {
            if (!member.isIn(libraries.loadClass(type))) {
              missing.add(name + "." + member.member());
            }
          } catch (ClassNotFoundException absent) {
            missing.add(name);
          }
        }
      }
    }
    return missing.stream().distinct().toList();
  }

  private static URLClassLoader librariesOf(String module) throws IOException {
    String classPath = Files.readString(Path.of(module, "target", "class-path.txt"));
    List<URL> jars = new ArrayList<>();
    for (String jar : classPath.strip().split(File.pathSeparator, -1)) {
      jars.add(Path.of(jar).toUri().toURL());
    }
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
