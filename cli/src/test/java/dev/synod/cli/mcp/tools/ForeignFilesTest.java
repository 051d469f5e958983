package dev.synod.cli.mcp.tools;

import static dev.synod.cli.mcp.tools.ToolClient.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.database.Connections;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The client fails each call whose answer contains the secret. */
class ForeignFilesTest {

  private static final String FILE = "private.yaml";
  private static final String MEASURED =
      """
      system: shop
      regions: [eu-west-1, us-east-1]
      network: {rtt: {file: %s, stat: [avg]}}
      dataClasses:
        - {id: carts, reads: 1, writes: 1}
      """;
  private static final List<String> CONTENTS =
      List.of(
          SECRET,
          "TOKEN=" + SECRET + "\nUSER=ann\n",
          SECRET + ": 1\n",
          "apiVersion: " + SECRET + "\nkind: Secret\n",
          "{\"type\": \"" + SECRET + "\"}",
          "[" + SECRET + "]\nkey = 1\n",
          "*" + SECRET,
          "ann\t" + SECRET + "\n");

  @TempDir private static Path root;

  private static ToolClient client;

  @BeforeAll
  static void connect() throws IOException {
    Files.writeString(root.resolve("compose.yaml"), "services: {db: {image: 'redis:7'}}");
    Files.writeString(root.resolve("measured.yaml"), MEASURED.formatted(FILE));
    client = new ToolClient(root, Connections.NONE);
  }

  @AfterAll
  static void disconnect() {
    client.close();
  }

  static Stream<Arguments> calls() {
    List<String> compose = List.of("compose.yaml");
    return Stream.of(
        Arguments.of("review", Map.of("paths", compose, "requirements", FILE)),
        Arguments.of("review", Map.of("paths", compose, "requirements", "measured.yaml")),
        Arguments.of("review", Map.of("paths", compose, "settings", FILE)),
        Arguments.of("design", Map.of("requirements", FILE)),
        Arguments.of("design", Map.of("requirements", "measured.yaml")),
        Arguments.of("explain", Map.of("requirements", FILE, "names", List.of("carts"))),
        Arguments.of("prove", Map.of("target", FILE)),
        Arguments.of("check", Map.of("history", FILE)));
  }

  @ParameterizedTest
  @MethodSource("calls")
  @Large
  void anErrorNamesAFileOfAnotherKindWithoutQuotingIt(String tool, Map<String, ?> arguments)
      throws IOException {
    for (String content : CONTENTS) {
      Files.writeString(root.resolve(FILE), content);

      assertThat(client.error(tool, arguments)).contains(FILE, "the file is not a");
    }
  }

  @Test
  void aReviewedFileOfAnotherKindIsNotQuoted() throws IOException {
    for (String content : CONTENTS) {
      Files.writeString(root.resolve(FILE), content);

      assertThat(client.call("review", Map.of("paths", List.of(FILE))).toString())
          .doesNotContain(SECRET);
    }
  }

  @Test
  void aFileInThePlaceOfAResultIsNotQuoted() throws IOException {
    Path result = Files.createDirectories(root.resolve("saved")).resolve("rehearsal.yaml");
    for (String content : CONTENTS) {
      Files.writeString(result, content);

      assertThat(client.error("rehearsal", Map.of("folder", "saved"))).contains("rehearsal.yaml");
    }
  }

  @Test
  void aMistakeInAFileOfTheRightKindIsQuoted() throws IOException {
    Files.writeString(
        root.resolve("shop.yaml"), MEASURED.formatted("rtt.tsv").replace("reads", "raeds"));
    Files.writeString(root.resolve("settings.yaml"), "exclude: [a]\nacept: []");
    Files.writeString(root.resolve("calls.jsonl"), "{\"process\":0,\"type\":\"invoek\"}");

    assertThat(client.error("review", Map.of("requirements", "shop.yaml"))).contains("raeds");
    assertThat(client.error("review", Map.of("settings", "settings.yaml"))).contains("acept");
    assertThat(client.error("check", Map.of("history", "calls.jsonl"))).contains("invoek");
    assertThat(client.error("design", Map.of("requirements", "sistem: shop"))).contains("sistem");
  }
}
