package dev.synod.design.requirements;

import dev.synod.design.clouds.CloudRegion;
import dev.synod.design.document.Resources;
import java.util.List;

/** The requirements file that people begin with. */
public final class StarterFile {

  private StarterFile() {}

  /**
   * The text of the file.
   *
   * @param file the name of the file, for the comment on its use
   * @param system the system's name
   * @param regions the regions, at least one
   */
  public static String text(String file, String system, List<CloudRegion> regions) {
    return Resources.text(StarterFile.class, "starter.yaml")
        .replace("${file}", file)
        .replace("${name}", system)
        .replace("${first}", regions.getFirst().id())
        .replace("${regions}", String.join(", ", regions.stream().map(CloudRegion::id).toList()))
        .replace("${places}", String.join(", ", regions.stream().map(CloudRegion::place).toList()));
  }
}
