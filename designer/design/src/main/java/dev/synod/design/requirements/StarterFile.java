package dev.synod.design.requirements;

import dev.synod.design.clouds.CloudRegion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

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
    try (InputStream stream = StarterFile.class.getResourceAsStream("starter.yaml")) {
      if (stream == null) {
        throw new IllegalStateException("no starter.yaml");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
          .replace("${file}", file)
          .replace("${name}", system)
          .replace("${first}", regions.getFirst().id())
          .replace("${regions}", joined(regions.stream().map(CloudRegion::id).toList()))
          .replace("${places}", joined(regions.stream().map(CloudRegion::place).toList()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String joined(List<String> texts) {
    return texts.stream().collect(Collectors.joining(", "));
  }
}
