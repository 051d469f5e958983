package dev.synod.testing.stage;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.zip.CRC32;

/** The part of CI that runs a test which is not in the first tier. Each test has exactly one. */
sealed interface Stage {

  /** The source rules and the released signatures. */
  record Lint() implements Stage {}

  /** The tests that every CI run includes. */
  record Essential() implements Stage {}

  /** One of the equal parts of all other tests, counted from 1. */
  record Shard(int number, int count) implements Stage {
    public Shard {
      if (number < 1 || number > count) {
        throw new IllegalArgumentException("there is no shard " + number + " of " + count);
      }
    }
  }

  /** Reads {@code lint}, {@code essential}, or a shard such as {@code 3/8}. */
  static Stage parse(String text) {
    return switch (text) {
      case "lint" -> new Lint();
      case "essential" -> new Essential();
      default -> {
        String[] parts = text.split("/", 2);
        yield new Shard(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
      }
    };
  }

  /**
   * Returns the stage of a test. A class stays in one shard, so that its setup runs once, and keeps
   * that shard when it moves to another package.
   *
   * @param topLevelClass the name of the test's top-level class
   */
  static Stage of(Set<String> tags, String topLevelClass, int shards) {
    // The first stage looks for tests only in this package.
    if (tags.contains("rules") && topLevelClass.startsWith("dev.synod.rules.")) {
      return new Lint();
    }
    if (tags.contains("essential")) {
      return new Essential();
    }
    CRC32 hash = new CRC32();
    hash.update(
        topLevelClass
            .substring(topLevelClass.lastIndexOf('.') + 1)
            .getBytes(StandardCharsets.UTF_8));
    return new Shard((int) (hash.getValue() % shards) + 1, shards);
  }
}
