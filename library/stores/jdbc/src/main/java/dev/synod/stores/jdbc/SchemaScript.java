package dev.synod.stores.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The script {@code schema.sql} of an engine. */
public final class SchemaScript {

  private static final String NAME = "schema.sql";

  private SchemaScript() {}

  /** Reads the script in the package of a class. */
  public static String beside(Class<?> schema) {
    try (InputStream script = schema.getResourceAsStream(NAME)) {
      if (script == null) {
        throw new IllegalStateException(NAME + " is missing beside " + schema);
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
