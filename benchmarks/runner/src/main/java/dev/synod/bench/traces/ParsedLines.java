package dev.synod.bench.traces;

import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** The baseline: a new JVM that reads each line of an OTLP file into a Jackson tree and stops. */
public final class ParsedLines {

  private ParsedLines() {}

  /** Takes the path of the file, and prints the number of its spans. */
  public static void main(String[] arguments) {
    long spans = 0;
    try (MappingIterator<JsonNode> lines =
        JsonMapper.shared().readerFor(JsonNode.class).readValues(Path.of(arguments[0]))) {
      while (lines.hasNext()) {
        spans += lines.next().at("/resourceSpans/0/scopeSpans/0/spans").size();
      }
    }
    System.out.println(spans);
  }
}
