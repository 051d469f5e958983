package dev.synod.deployment.engine.cosmosdb;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The statements of a design, on an open implementation of Cosmos DB's interface. */
@RequiresTool("cosmosdb-server")
@Essential
class CosmosdbTest {

  private static final String ID = "cosmos-db-strong";

  private static final Sample.Files FILES =
      new Sample(
              ID,
              "Azure Cosmos DB",
              "2025",
              Scheme.PRIMARY_STANDBY,
              2,
              List.of(),
              machine("a", Role.PRIMARY),
              machine("b", Role.VOTER))
          .files();

  @TempDir private static Path folder;

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static Program server;
  private static String address;

  @BeforeAll
  static void setUp() throws IOException {
    address = "http://127.0.0.1:" + Ports.free();
    String port = address.replaceAll(".*:", "");
    server =
        Program.start(
            folder,
            Map.of(),
            List.of("cosmosdb-server", "--no-ssl", "--host", "127.0.0.1", "--port", port));
    server.await("it answers", () -> send("POST", "/dbs", "", "{\"id\": \"shop\"}") == 201);
    for (String container : List.of("inventory", "orders", "customers", "carts")) {
      String text =
          "{\"id\": \"%s\", \"partitionKey\": {\"paths\": [\"/id\"]}}".formatted(container);
      assertThat(send("POST", "/dbs/shop/colls", "", text)).isEqualTo(201);
    }
  }

  @AfterAll
  static void end() {
    if (server != null) {
      server.close();
    }
  }

  private static int send(String method, String path, String headers, String body) {
    return answer(method, path, headers, body).statusCode();
  }

  private static HttpResponse<String> answer(
      String method, String path, String headers, String body) {
    String key = path.replaceAll(".*/", "");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address + path))
            .header("x-ms-documentdb-partitionkey", "[\"%s\"]".formatted(key))
            .method(method, BodyPublishers.ofString(body));
    headers
        .lines()
        .forEach(line -> request.header(line.replaceAll(":.*", ""), line.replaceAll(".*: ", "")));
    try {
      return HTTP.send(request.build(), BodyHandlers.ofString());
    } catch (IOException | InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static HttpResponse<String> run(String operation, String... values) {
    String text = FILES.statement(ID, operation);
    for (int i = 0; i < values.length; i += 2) {
      text = text.replaceAll(":%s\\b".formatted(values[i]), values[i + 1]);
    }
    String[] parts = text.split("\n\n", 2);
    String[] head = parts[0].split("\n", 2);
    String[] request = head[0].split(" ", 2);
    return answer(
        request[0], request[1], head.length > 1 ? head[1] : "", parts.length > 1 ? parts[1] : "");
  }

  @Test
  void numbersStayWithinTheirBounds() {
    assertThat(run("stock-up", "article", "hat", "stock", "5", "value", "").statusCode())
        .isEqualTo(201);
    assertThat(run("stock-up", "article", "hat", "stock", "5", "value", "").statusCode())
        .isEqualTo(409);
    assertThat(run("reserve", "article", "hat", "amount", "4").statusCode()).isEqualTo(200);
    assertThat(run("reserve", "article", "hat", "amount", "4").statusCode()).isEqualTo(412);
    assertThat(run("release", "article", "hat", "amount", "100").statusCode()).isEqualTo(412);
    assertThat(run("look", "article", "hat").body()).contains("\"stock\":1,");
  }

  @Test
  void statesFollowEachOther() {
    run("place", "id", "one", "article", "hat", "value", "");

    assertThat(run("advance", "id", "one", "state", "placed", "next_state", "paid").statusCode())
        .isEqualTo(200);
    assertThat(run("advance", "id", "one", "state", "placed", "next_state", "paid").statusCode())
        .isEqualTo(412);
    assertThat(run("forget", "id", "one").statusCode()).isEqualTo(204);
    assertThat(run("forget", "id", "one").statusCode()).isEqualTo(404);
  }

  @Test
  void theLastWriteWins() {
    run("put", "id", "one", "value", "old");
    run("put", "id", "one", "value", "new");

    assertThat(run("show", "id", "one").body()).contains("\"new\"");
  }
}
