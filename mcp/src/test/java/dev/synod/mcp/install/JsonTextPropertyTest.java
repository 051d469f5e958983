package dev.synod.mcp.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Edits of randomly formatted texts agree with the same edits of a tree. */
@Large
class JsonTextPropertyTest {

  private static final int SEEDS = 1_000;
  private static final JsonMapper TREES =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  private static String gap(Random random) {
    return pick(random, "", "", " ", "\n", "\r\n\t", "\n\n  ", " // c, }\n", "/* c\n\" */");
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String object(Random random, int depth) {
    StringBuilder text = new StringBuilder("{").append(gap(random));
    int members = random.nextInt(4);
    for (int i = 0; i < members; i++) {
      String value =
          i == 0 && depth > 0
              ? object(random, depth - 1)
              : pick(random, "-1.50e3", "null", "\"}\\\" //\"", "[1, {}]", "true");
      text.append("\"k" + i + "\"" + gap(random) + ":" + gap(random) + value + gap(random));
      text.append(i < members - 1 || random.nextInt(4) == 0 ? "," + gap(random) : "");
    }
    return text + "}";
  }

  @Test
  void anEditChangesOnlyItsMember() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      String text = gap(random) + object(random, 2) + gap(random);
      String key = pick(random, "k0", "k1", "k2");
      JsonText json = new JsonText("file", text);

      ObjectNode expected = (ObjectNode) TREES.readTree(text);
      if (expected.get("k0") instanceof ObjectNode inner) {
        inner.remove(key);
      }
      String removed = json.without(List.of("k0", key)).text();
      assertThat(TREES.readTree(removed)).as("seed %d", seed).isEqualTo(expected);

      expected = (ObjectNode) TREES.readTree(text);
      expected.withObject("/k0/k0").put("added", 7);
      String added = json.with(List.of("k0", "k0", "added"), "7").text();
      assertThat(TREES.readTree(added)).as("seed %d", seed).isEqualTo(expected);
      assertThat(added.split(" c", -1)).as("seed %d", seed).hasSameSizeAs(text.split(" c", -1));
    }
  }

  @Test
  void aDamagedTextIsEditedOrRejectedWithAPosition() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder(gap(random) + object(random, 2));
      int at = random.nextInt(text.length());
      int end = random.nextBoolean() ? at + 1 : text.length();
      text.replace(at, end, pick(random, "", "secret", "\"", "/", "]", ",", "\\"));
      try {
        TREES.readTree(new JsonText("file", text.toString()).with(List.of("k0", "a"), "7").text());
      } catch (InstallException rejected) {
        assertThat(rejected.getMessage())
            .as("seed %d", seed)
            .matches("file:\\d+:\\d+: .*")
            .doesNotContain("secret");
      }
    }
  }
}
