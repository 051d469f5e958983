package dev.synod.deployment;

import dev.synod.design.document.Resources;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Resources from which files are made.
 *
 * @param folder that has them
 * @param values by the names that stand for them in resources, as {@code @name@}
 */
record Templates(Cluster cluster, String folder, Map<String, String> values) {

  Templates {
    values = new LinkedHashMap<>(values);
  }

  /** A file of resources, one after the other. */
  BuildFile file(String path, String... resources) {
    return cluster.file(path, text(resources));
  }

  /** The text of resources, one after the other. */
  String text(String... resources) {
    StringBuilder all = new StringBuilder();
    for (String name : resources) {
      all.append(Resources.text(Templates.class, folder + "/" + name));
    }
    String text = all.toString();
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace("@" + value.getKey() + "@", value.getValue());
    }
    return text;
  }
}
