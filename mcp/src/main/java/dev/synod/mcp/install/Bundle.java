package dev.synod.mcp.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files that the build copies from {@code assistants}, by their paths below {@code agents} and
 * {@code skills}. They are listed when the command runs, so a new skill needs no registration.
 */
public record Bundle(SortedMap<String, String> agents, SortedMap<String, String> skills) {

  private static final String RESOURCES = "dev/synod/mcp";

  /** The files in the jar or directory that contains this class. */
  public static Bundle ofThisProgram() {
    try {
      return in(Path.of(Bundle.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
    } catch (URISyntaxException invalid) {
      throw new IllegalStateException(invalid);
    }
  }

  /** Reads a jar or a directory of classes. */
  static Bundle in(Path classes) {
    try {
      if (Files.isDirectory(classes)) {
        return below(classes.resolve(RESOURCES));
      }
      try (FileSystem jar = FileSystems.newFileSystem(classes)) {
        return below(jar.getPath(RESOURCES));
      }
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static Bundle below(Path root) throws IOException {
    return new Bundle(texts(root.resolve("agents")), texts(root.resolve("skills")));
  }

  private static SortedMap<String, String> texts(Path directory) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".md")).toList()) {
        texts.put(
            directory.relativize(file).toString().replace('\\', '/'),
            Files.readString(file).replace("\r\n", "\n"));
      }
    }
    return texts;
  }
}
