package dev.synod.mcp.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.mcp.AssistantServer;
import dev.synod.mcp.transport.ProtocolServer.Listening;
import dev.synod.testing.Large;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP statuses and error codes that the revisions of MCP specify. */
class ProtocolErrorsTest {

  private static final String STATELESS = "MCP-Protocol-Version: 2026-07-28";
  private static final String LIST = "Mcp-Method: tools/list";
  private static final String INITIALIZE =
      """
      {"jsonrpc":"2.0","id":7,"method":"initialize","params":{"protocolVersion":"%s",\
      "capabilities":{},"clientInfo":{"name":"test","version":"1"}}}\
      """;
  private static final String INITIALIZED =
      "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}";

  private static AssistantServer server;
  private static Listening listening;
  private static HttpClient http;

  @BeforeAll
  static void listen() throws IOException {
    server = new AssistantServer("test", (example, shared) -> List.of(), text -> text);
    listening = server.listen(0);
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  @AfterAll
  static void close() {
    http.shutdownNow();
    listening.close();
  }

  private static String withoutMeta(String method) {
    return "{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"%s\"}".formatted(method);
  }

  /** A stateless request; each of the further parameters ends with a comma. */
  private static String request(String method, String params) {
    return """
    {"jsonrpc":"2.0","id":7,"method":"%s","params":{%s"_meta":{\
    "io.modelcontextprotocol/protocolVersion":"2026-07-28",\
    "io.modelcontextprotocol/clientCapabilities":{}}}}\
    """
        .formatted(method, params);
  }

  private static HttpResponse<String> send(String method, String body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(listening.address()))
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/json")
            .header("Accept", "application/json, text/event-stream")
            .method(method, BodyPublishers.ofString(body));
    for (String header : headers) {
      request.headers(header.split(": ", 2));
    }
    return http.send(request.build(), BodyHandlers.ofString());
  }

  /** The status of a POST, followed by the error code if it fails. */
  private static String post(String body, String... headers) throws Exception {
    HttpResponse<String> response = send("POST", body, headers);
    return response.statusCode() < 400
        ? String.valueOf(response.statusCode())
        : response.statusCode() + " " + json(response.body()).at("/error/code");
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  private static String startSession(String version) throws Exception {
    HttpResponse<String> response = send("POST", INITIALIZE.formatted(version));
    assertThat(json(response.body()).at("/result/protocolVersion").asString()).isEqualTo(version);
    String session = "Mcp-Session-Id: " + response.headers().firstValue("Mcp-Session-Id").get();
    assertThat(post(INITIALIZED, session)).isEqualTo("202");
    return session;
  }

  @Test
  void missingSessionIdIsABadRequestAndAnUnknownOneIsNotFound() throws Exception {
    String session = startSession("2025-11-25");

    assertThat(post(withoutMeta("tools/list"))).startsWith("400");
    assertThat(post(INITIALIZED)).startsWith("400");
    assertThat(send("DELETE", "").statusCode()).isEqualTo(400);
    assertThat(post(withoutMeta("tools/list"), session)).isEqualTo("200");
    assertThat(send("DELETE", "", session).statusCode()).isEqualTo(204);
    assertThat(post(withoutMeta("tools/list"), session)).startsWith("404");
  }

  @Test
  @Large
  void sessionsAcceptOnlySupportedVersions() throws Exception {
    String unsupported = "MCP-Protocol-Version: 1999-01-01";
    for (String version : List.of("2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25")) {
      String session = startSession(version);

      assertThat(post(withoutMeta("ping"), session, unsupported)).isEqualTo("400 -32022");
      assertThat(post(INITIALIZED, session, unsupported)).isEqualTo("400 -32022");
      assertThat(send("DELETE", "", session, unsupported).statusCode()).isEqualTo(400);
      assertThat(post(withoutMeta("ping"), session, "MCP-Protocol-Version: " + version))
          .isEqualTo("200");
    }
  }

  @Test
  void unsupportedVersionIsRejectedWithTheSupportedOnes() throws Exception {
    HttpResponse<String> response =
        send(
            "POST",
            request("tools/list", "").replace("2026-07-28", "2099-01-01"),
            "MCP-Protocol-Version: 2099-01-01");

    assertThat(response.statusCode()).isEqualTo(400);
    JsonNode body = json(response.body());
    assertThat(body.get("id").asInt()).isEqualTo(7);
    assertThat(body.at("/error/code").asInt()).isEqualTo(-32022);
    assertThat(body.at("/error/data/requested").asString()).isEqualTo("2099-01-01");
    assertThat(body.at("/error/data/supported").toString()).contains("2026-07-28", "2025-11-25");
  }

  @Test
  @Large
  void headersMustMatchTheBody() throws Exception {
    String list = request("tools/list", "");
    String read = request("resources/read", "\"uri\":\"synod://guides/saga\",");
    String method = "Mcp-Method: resources/read";
    String call = request("tools/call", "\"name\":\"guide\",");

    assertThat(
            List.of(
                post(list, LIST),
                post(list, LIST, "MCP-Protocol-Version: 2025-11-25"),
                post(list, LIST, "MCP-Protocol-Version: 2099-01-01"),
                post(list, STATELESS),
                post(list, STATELESS, "Mcp-Method: TOOLS/LIST"),
                post(list, STATELESS, LIST, "Mcp-Method: tools/call"),
                post(read, STATELESS, method),
                post(read, STATELESS, method, "Mcp-Name: synod://guides/stores"),
                post(read, STATELESS, method, "Mcp-Name: =?base64?!?="),
                post(call, STATELESS, "Mcp-Method: tools/call", "Mcp-Name: quorum")))
        .containsOnly("400 -32020");
    assertThat(post(read, STATELESS, method, "Mcp-Name: =?base64?c3lub2Q6Ly9ndWlkZXMvc2FnYQ==?="))
        .isEqualTo("200");
    assertThat(send("POST", list, STATELESS).body())
        .contains("Mcp-Method: found no header, expected \\\"tools/list\\\"");
  }

  @Test
  void invalidParametersAreBadRequests() throws Exception {
    String list = request("tools/list", "");

    assertThat(
            List.of(
                post(withoutMeta("tools/list"), STATELESS, LIST),
                post(list.replace("clientCapabilities", "other"), STATELESS, LIST),
                post(request("tools/list", "\"cursor\":\"2\","), STATELESS, LIST),
                post(
                    request("resources/read", "\"uri\":\"synod://none\","),
                    STATELESS,
                    "Mcp-Method: resources/read",
                    "Mcp-Name: synod://none")))
        .containsOnly("400 -32602");
  }

  @Test
  void methodsOfSessionsAreNotFoundInStatelessRequests() throws Exception {
    for (String method : List.of("initialize", "ping", "logging/setLevel")) {
      assertThat(post(request(method, ""), STATELESS, "Mcp-Method: " + method))
          .isEqualTo("404 -32601");
    }
  }

  @Test
  void statelessMessagesNeedNoSession() throws Exception {
    HttpResponse<String> response =
        send("POST", request("tools/list", ""), STATELESS, LIST, "Mcp-Session-Id: expired");

    assertThat(response.body()).contains("\"resultType\":\"complete\"");
    assertThat(response.headers().firstValue("Mcp-Session-Id")).isEmpty();
    assertThat(post(INITIALIZED, STATELESS)).isEqualTo("202");
    assertThat(post("{\"jsonrpc\":\"2.0\",\"id\":7,\"result\":{}}", STATELESS))
        .isEqualTo("400 -32600");
  }

  /** Two pings, a notification, an invalid element, and a request that no batch may contain. */
  private static String batch() {
    return List.of(
            withoutMeta("ping"),
            withoutMeta("ping").replace('7', '8'),
            INITIALIZED,
            "1",
            INITIALIZE.replace('7', '9'))
        .toString();
  }

  private static String outcome(JsonNode response) {
    return response.path("id") + ":" + response.at("/error/code");
  }

  @Test
  void onlyTheRevisionWithBatchesAcceptsThemOverHttp() throws Exception {
    String session = startSession("2025-03-26");

    assertThat(send("POST", batch(), session).body().lines())
        .filteredOn(line -> line.startsWith("data: "))
        .map(line -> outcome(json(line.substring("data: ".length()))))
        .containsExactlyInAnyOrder("7:", "8:", ":-32600", "9:-32600");
    assertThat(post("[" + INITIALIZED + "]", session)).isEqualTo("202");
    assertThat(post("[]", session)).isEqualTo("400 -32600");
    assertThat(post("[{", session)).isEqualTo("400 -32700");
    assertThat(post(batch(), "Mcp-Session-Id: expired")).startsWith("404");
    assertThat(post(batch(), startSession("2025-06-18"))).isEqualTo("400 -32600");
  }

  @Test
  void stdioRespondsToABatchWithOneArray() throws IOException {
    String lines =
        String.join(
            "\n",
            INITIALIZE.formatted("2025-03-26"),
            "[" + INITIALIZED + "]",
            batch(),
            withoutMeta("ping"));
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    server.serve(new ByteArrayInputStream(lines.getBytes(UTF_8)), out);

    List<JsonNode> responses = out.toString(UTF_8).lines().map(ProtocolErrorsTest::json).toList();
    assertThat(responses).hasSize(3);
    assertThat(responses.get(1).valueStream().map(ProtocolErrorsTest::outcome))
        .containsExactlyInAnyOrder("7:", "8:", ":-32600", "9:-32600");
  }

  @Test
  void stdioReportsErrorsAndServesBothKindsOfRequest() throws IOException {
    String lines =
        String.join(
            "\n",
            "{",
            "{\"id\":7,\"method\":\"tools/list\"}",
            withoutMeta("tools/list"),
            request("tools/list", "").replace("2026-07-28", "2099-01-01"),
            INITIALIZE.formatted("2025-06-18"),
            INITIALIZED,
            withoutMeta("ping"),
            request("ping", ""),
            request("tools/list", ""));
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    server.serve(new ByteArrayInputStream(lines.getBytes(UTF_8)), out);

    assertThat(out.toString(UTF_8).lines().map(ProtocolErrorsTest::json))
        .map(each -> each.path("id") + ":" + each.at("/error/code") + each.at("/result/resultType"))
        .containsExactly(
            ":-32700",
            "7:-32600",
            "7:-32602",
            "7:-32022",
            "7:",
            "7:",
            "7:-32601",
            "7:\"complete\"");
  }
}
