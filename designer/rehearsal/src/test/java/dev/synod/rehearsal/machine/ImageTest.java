package dev.synod.rehearsal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageTest {

  @Test
  void systemsWithOtherPackagesAreRemoved(@TempDir Path store) throws IOException {
    List<Path> present = Image.folders(store, "trixie", List.of("etcd-server"));
    for (Path folder : present) {
      Files.createDirectories(folder);
    }
    for (String old : List.of("trixie", "trixie.0-redis", "bookworm")) {
      Files.createDirectories(store.resolve(old).resolve("disk"));
    }

    Image.removeOthers(store, "trixie", present.getLast());

    try (Stream<Path> left = Files.list(store)) {
      assertThat(left)
          .containsExactlyInAnyOrder(
              present.getFirst(), present.getLast(), store.resolve("bookworm"));
    }
  }
}
