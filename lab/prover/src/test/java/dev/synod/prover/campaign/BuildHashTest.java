package dev.synod.prover.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildHashTest {

  @TempDir private Path folder;

  private Path source(String tree, String name, String text) throws IOException {
    Path file = folder.resolve(tree).resolve("module/src/main/java").resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** Compiles the program once: a JVM that compiles it for each tree takes seconds. */
  private Method program() throws ReflectiveOperationException, IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    String[] arguments = {"-proc:none", "-d", folder.toString(), "src/build/SourceHash.java"};
    assertThat(compiler.run(null, null, null, arguments)).isZero();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      Method main = loader.loadClass("SourceHash").getMethod("main", String[].class);
      main.setAccessible(true);
      return main;
    }
  }

  private String hash(Method program, String tree)
      throws ReflectiveOperationException, IOException {
    Path target = folder.resolve("hash-of-" + tree);
    Object arguments = new String[] {target.toString(), folder.resolve(tree).toString(), "module"};
    program.invoke(null, arguments);
    return Files.readString(target);
  }

  @Test
  void thisBuildHasAnIdentity() {
    assertThat(BuildHash.IDENTITY).matches("[0-9a-f]{64}");
    assertThat(BuildHash.isThis(BuildHash.IDENTITY)).isTrue();
    assertThat(BuildHash.isThis("ab".repeat(32))).isFalse();
    assertThat(BuildHash.isThis(BuildHash.UNKNOWN)).isFalse();
  }

  @Test
  @Large
  void equalSourcesHaveEqualHashesWhereverTheyAreAndOthersHaveOthers()
      throws IOException, ReflectiveOperationException {
    source("here", "A.java", "class A {\n}\n");
    source("here", "p/B.java", "class B {}\n");
    source("there", "p/B.java", "class B {}\r\n");
    source("there", "A.java", "class A {\r\n}\r\n");
    source("changed", "A.java", "class A {\n}\n");
    source("changed", "p/B.java", "class B { }\n");
    source("renamed", "A.java", "class A {\n}\n");
    source("renamed", "q/B.java", "class B {}\n");

    Method program = program();
    String hash = hash(program, "here");
    assertThat(hash).matches("[0-9a-f]{64}").isEqualTo(hash(program, "there"));
    assertThat(hash(program, "changed")).isNotEqualTo(hash);
    assertThat(hash(program, "renamed")).isNotEqualTo(hash);
  }
}
