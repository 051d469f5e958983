package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads and splits an engine's {@code schema.sql} script. */
@Internal
public final class SchemaScript {

  private static final String NAME = "schema.sql";

  private SchemaScript() {}

  /** Splits a script into statements at line-ending semicolons outside dollar-quoted strings. */
  public static List<String> statements(String script) {
    List<String> statements = new ArrayList<>();
    StringBuilder current = new StringBuilder();
    boolean quoted = false;
    for (String line : script.lines().toList()) {
      if (current.isEmpty() && (line.isBlank() || line.startsWith("--"))) {
        continue;
      }
      current.append(line).append('\n');
      quoted ^= line.split("\\$\\$", -1).length % 2 == 0;
      if (!quoted && line.endsWith(";")) {
        statements.add(current.toString().strip());
        current.setLength(0);
      }
    }
    return statements;
  }

  /** Reads the script from the package of the given class. */
  public static String beside(Class<?> schema) {
    return beside(schema, NAME);
  }

  /** Reads the script with the given file name from the package of the given class. */
  public static String beside(Class<?> schema, String name) {
    try (InputStream script = schema.getResourceAsStream(name)) {
      if (script == null) {
        throw new IllegalStateException(name + " was not found in the package of " + schema);
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
