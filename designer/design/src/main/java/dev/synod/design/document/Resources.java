package dev.synod.design.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the files that Synod brings along. */
public final class Resources {

  private Resources() {}

  /**
   * The text of a resource.
   *
   * @param owner the class beside which the file is
   * @throws IllegalArgumentException if there is no such file
   */
  public static String text(Class<?> owner, String name) {
    try (InputStream stream = owner.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalArgumentException("no resource " + name + " beside " + owner);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** The same as a YAML document. */
  public static YamlNode yaml(Class<?> owner, String name) {
    return yaml(name, text(owner, name));
  }

  /** The text of a resource, with values filled in, as a YAML document. */
  public static YamlNode yaml(String name, String text) {
    try {
      return YamlReader.read(name, text.getBytes(StandardCharsets.UTF_8));
    } catch (DocumentException invalid) {
      throw new IllegalArgumentException(invalid);
    }
  }
}
