package dev.synod.mcp.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {

  @TempDir private Path folder;

  @Test
  void agentsAndSkillsAreFoundInAJar() throws Exception {
    Path jar = folder.resolve("synod.jar");
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", true))) {
      for (String name : new String[] {"agents/a.md", "skills/b/SKILL.md"}) {
        Path file = files.getPath("dev/synod/mcp", name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "text\r\n");
      }
    }

    assertThat(Bundle.in(jar).agents()).isEqualTo(Map.of("a.md", "text\n"));
    assertThat(Bundle.in(jar).skills()).containsOnlyKeys("b/SKILL.md");
  }
}
