package dev.synod.rehearsal.machine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The scripts that stand beside the classes of this package. */
final class Resource {

  private Resource() {}

  /** Copies a script into a folder, where a shell can run it. */
  static Path copy(String name, Path folder) {
    return copy(name, name, folder);
  }

  static String text(String name) {
    try (InputStream stream = Resource.class.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalArgumentException(name);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Copies a script into a folder, under another name. */
  static Path copy(String name, String as, Path folder) {
    Path file = folder.resolve(as);
    try {
      Files.createDirectories(folder);
      Files.writeString(file, text(name));
      if (!file.toFile().setExecutable(true)) {
        throw new IOException(file + " cannot be made executable");
      }
      return file;
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
