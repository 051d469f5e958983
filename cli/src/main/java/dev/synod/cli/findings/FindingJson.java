package dev.synod.cli.findings;

import dev.synod.engines.store.Location;
import tools.jackson.databind.node.ObjectNode;

/** Writes the keys of a finding that are omitted if they have no value. */
public final class FindingJson {

  private FindingJson() {}

  public static void locate(Location location, ObjectNode node) {
    putUnlessEmpty(node, "file", location.file());
    if (location.line() > 0) {
      node.put("line", location.line());
    }
    putUnlessEmpty(node, "address", location.address());
  }

  public static void putUnlessEmpty(ObjectNode node, String key, String value) {
    if (!value.isEmpty()) {
      node.put(key, value);
    }
  }
}
