package dev.synod.rehearsal.machine;

import dev.synod.design.document.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    return Resources.text(Resource.class, name);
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
