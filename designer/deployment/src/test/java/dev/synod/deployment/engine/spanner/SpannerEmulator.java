package dev.synod.deployment.engine.spanner;

import static dev.synod.deployment.text.JsonText.object;

import dev.synod.deployment.text.JsonText;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;

/** Google's emulator of Spanner, where it is installed, with a database in PostgreSQL's dialect. */
final class SpannerEmulator implements AutoCloseable {

  /** Where Google's package for Debian has it. */
  private static final Path FOLDER =
      Path.of("/usr/lib/google-cloud-sdk/bin/cloud_spanner_emulator");

  private static final String INSTANCE = "projects/test/instances/test";
  private static final String DATABASE = INSTANCE + "/databases/test";
  private static final Pattern NAME = Pattern.compile("(?<!:):(\\w+)");
  private static final Pattern TEXT = Pattern.compile("\"name\": ?\"([^\"]+)\"");

  private final HttpClient http = HttpClient.newHttpClient();
  private final int port;
  private final Program program;
  private final String session;

  private SpannerEmulator(int port, Program program) {
    this.port = port;
    this.program = program;
    program.await("it answers", () -> send("GET", INSTANCE + "/databases", null) != null);
    await(
        send(
            "POST",
            "projects/test/instances",
            object(
                "instanceId",
                "test",
                "instance",
                object("config", "projects/test/instanceConfigs/emulator-config"))));
    await(
        send(
            "POST",
            INSTANCE + "/databases",
            object(
                "createStatement", "CREATE DATABASE \"test\"", "databaseDialect", "POSTGRESQL")));
    this.session = name(send("POST", DATABASE + "/sessions", Map.of()));
  }

  /** Skips the test where there is none. */
  static SpannerEmulator start(Path folder) throws IOException {
    Assumptions.assumeTrue(
        Files.isExecutable(FOLDER.resolve("gateway_main")),
        "needs google-cloud-cli-spanner-emulator");
    int port = Ports.free();
    List<String> command =
        List.of(
            FOLDER.resolve("gateway_main").toString(),
            "-hostname=127.0.0.1",
            "-grpc_binary=" + FOLDER.resolve("emulator_main"),
            "-grpc_port=" + Ports.free(),
            "-http_port=" + port);
    return new SpannerEmulator(port, Program.start(folder, Map.of(), command));
  }

  private String send(String method, String path, Map<String, Object> body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/v1/%s".formatted(port, path)))
            .method(
                method,
                body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(JsonText.of(body)))
            .build();
    try {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static String name(String answer) {
    Matcher name = TEXT.matcher(answer);
    if (!name.find()) {
      throw new AssertionError(answer);
    }
    return name.group(1);
  }

  /** Waits for the end of an operation. */
  private void await(String operation) {
    String name = name(operation);
    program.await(name, () -> send("GET", name, null).contains("\"done\":true"));
    String end = send("GET", name, null);
    if (end.contains("\"error\":")) {
      throw new AssertionError(end);
    }
  }

  /** Runs a schema. */
  void schema(String text) {
    List<String> statements = new ArrayList<>();
    for (String statement : text.replaceAll("(?m)^ *--.*\n", "").split(";\n", -1)) {
      if (!statement.isBlank()) {
        statements.add(statement.strip());
      }
    }
    await(send("PATCH", DATABASE + "/ddl", object("statements", statements)));
  }

  /**
   * Runs the statement of an operation, which may be a transaction of several.
   *
   * @param values by their names; digits are a number, and braces a document
   * @return the answer to the last one, or the first error
   */
  String run(String text, Map<String, String> values) {
    String begun =
        send(
            "POST",
            session + ":beginTransaction",
            object("options", Map.of("readWrite", Map.of())));
    String transaction = begun.replaceAll(".*\"id\": ?\"([^\"]+)\".*", "$1");
    String answer = "";
    int number = 1;
    for (String statement : text.replaceAll("BEGIN;|COMMIT;", "").split(";", -1)) {
      if (!statement.isBlank()) {
        Map<String, Object> call = bound(statement.strip(), values);
        call.put("transaction", object("id", transaction));
        call.put("seqno", Integer.toString(number++));
        answer = send("POST", session + ":executeSql", call);
        if (answer.startsWith("{\"code\"") || answer.contains("\"error\"")) {
          send("POST", session + ":rollback", object("transactionId", transaction));
          return answer;
        }
      }
    }
    send("POST", session + ":commit", object("transactionId", transaction));
    return answer;
  }

  private static Map<String, Object> bound(String statement, Map<String, String> values) {
    Map<String, Object> parameters = new LinkedHashMap<>();
    Map<String, Object> types = new LinkedHashMap<>();
    String sql =
        NAME.matcher(statement)
            .replaceAll(name -> {
              String value = values.get(name.group(1));
              String parameter = "p" + (parameters.size() + 1);
              parameters.put(parameter, value);
              types.put(parameter, type(value));
              return "\\$" + parameters.size();
            });
    return object("sql", sql, "params", parameters, "paramTypes", types);
  }

  private static Map<String, Object> type(String value) {
    return value.startsWith("{")
        ? object("code", "JSON", "typeAnnotation", "PG_JSONB")
        : object("code", value.matches("-?\\d+") ? "INT64" : "STRING");
  }

  @Override
  public void close() {
    program.close();
  }
}
