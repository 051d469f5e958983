package dev.synod.deployment.migration;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.RecordCodec;
import dev.synod.design.document.Schema;
import dev.synod.design.document.YamlNode;
import dev.synod.design.document.YamlReader;
import dev.synod.design.document.YamlWriter;
import java.util.List;

/** The file beside the requirements that describes the databases of today. */
public record PresentFile(List<PresentDatabase> databases) {

  public static final String NAME = "present.yaml";

  private static final String HEAD =
      """
      # The databases of today. ./synod design plans the way from them to the design, in
      # build/migration.md. Correct what is wrong, and delete this file when you have moved.
      # You may add to a database:
      #   failover: automatic    if Patroni or Sentinel promotes its standbys
      #   tenants: [{dataClass: eu-orders, values: ["7", "9"]}]    to move these tenants to the
      #                          servers of a class that you have added to the requirements
      """;

  public PresentFile {
    databases = List.copyOf(databases);
  }

  /**
   * Reads the file.
   *
   * @param file its name, for messages
   */
  public static PresentFile read(String file, byte[] bytes) throws DocumentException {
    YamlNode document = YamlReader.read(file, bytes);
    Schema.ofResource(PresentFile.class, "present.schema.json").check(document);
    return RecordCodec.read(PresentFile.class, document);
  }

  /** The text of the file. */
  public String text() {
    return HEAD + YamlWriter.write(RecordCodec.write(this));
  }
}
