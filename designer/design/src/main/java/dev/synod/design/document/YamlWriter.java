package dev.synod.design.document;

import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/** Writes YAML and JSON, always the same bytes for the same content. */
public final class YamlWriter {

  /** Quotes all texts that the reader takes for something else. */
  private static final Schema QUOTING =
      new CoreSchema() {
        // The library would make a new one for each scalar.
        private final ScalarResolver resolver = super.getScalarResolver();

        @Override
        public ScalarResolver getScalarResolver() {
          return resolver;
        }
      };

  private YamlWriter() {}

  /** Returns a document as YAML. Short lists and mappings are on one line. */
  public static String write(Map<String, Object> document) {
    DumpSettings settings =
        DumpSettings.builder()
            .setDefaultFlowStyle(FlowStyle.AUTO)
            .setWidth(110)
            .setIndent(2)
            .setBestLineBreak("\n")
            .setDereferenceAliases(true)
            .setSchema(QUOTING)
            .build();
    return new Dump(settings).dumpToString(document);
  }

  /** Returns a document as JSON. */
  static String json(Map<String, Object> document) {
    DumpSettings settings =
        DumpSettings.builder()
            .setDefaultFlowStyle(FlowStyle.FLOW)
            .setDefaultScalarStyle(ScalarStyle.JSON_SCALAR_STYLE)
            .setMultiLineFlow(true)
            .setSplitLines(false)
            .setBestLineBreak("\n")
            .setDereferenceAliases(true)
            .setSchema(new JsonSchema())
            .build();
    return new Dump(settings).dumpToString(document).replaceAll("\n *(,?\n)", "$1");
  }
}
