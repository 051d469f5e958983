package dev.synod.rehearsal.client;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.YamlNode;
import dev.synod.design.document.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A JSON object with texts, in which engines without columns keep a row. */
public record Document(SortedMap<String, String> fields) {

  /** Reads an object; what is not a text or a number in it is left out. */
  public static Document read(String json) {
    SortedMap<String, String> fields = new TreeMap<>();
    try {
      if (YamlReader.read("value", json.getBytes(StandardCharsets.UTF_8))
          instanceof YamlNode.Mapping mapping) {
        mapping
            .entries()
            .forEach((name, entry) -> {
              if (entry.value() instanceof YamlNode.Scalar scalar) {
                fields.put(name, scalar.text());
              }
            });
      }
    } catch (DocumentException other) {
      // Not a value that a client of this rehearsal wrote.
    }
    return new Document(fields);
  }

  /** This object with the fields of another in place of its own. */
  Document with(Document changes) {
    SortedMap<String, String> all = new TreeMap<>(fields);
    all.putAll(changes.fields());
    return new Document(all);
  }

  /** The object's text. */
  public String json() {
    return fields.entrySet().stream()
        .map(field -> quoted(field.getKey()) + ": " + quoted(field.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String quoted(String text) {
    return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
