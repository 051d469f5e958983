package dev.synod.inspection.traces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.traces.Recording.Part;
import dev.synod.inspection.traces.TracedSystem.Endpoint;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paths name endpoints, but the values in them are not copied. */
class PathsTest {

  @TempDir private Path folder;

  private final Recording recording = new Recording();

  private TracedSystem system() {
    return recording.read(folder).system(new Scale.Total(10));
  }

  private static String word(int number) {
    return "alice" + (char) ('a' + number % 26) + (char) ('a' + number / 26);
  }

  @ParameterizedTest
  @CsvSource({
    "client, /customers/%.garcia/orders/{id}, 1,  10, post-customers-id-orders-id",
    "client, /customers/%/orders/{id},        9,  10, post-customers-id-orders-id",
    "client, /customers/%/orders/{id},        3,  1,  post-customers-id-orders-id",
    "client, /users/%/repos/%/{id},           9,  1,  post-users-id-repos-id-id",
    "client, /%.garcia/avatar.png,            1,  10, post",
    "client, /%/avatar.png,                   1,  9,  post",
    "client, /%/avatar.png,                   9,  10, post",
    "client, /users/%,                        2,  5,  post-users",
    "callee, /%/avatar.png,                   1,  1,  post",
    "route,  /patients/%.garcia/results,      1,  10, get-patients-id-results",
    "route,  /patients/%7/results,            1,  1,  get-patients-id-results",
    "route,  /patients/%/results,             9,  10, get-patients-id-results",
    "route,  /%,                              9,  1,  get-id",
    "route,  /patients/%/results/{id},        65, 1,  get-patients-id-results-id",
    "name,   /api/%/results,                  2,  1,  get"
  })
  @Large
  void valuesAreNotCopiedAndTheOwnerIsNoted(
      String source, String path, int users, int tracesEach, String endpoint) {
    for (int number = 0; number < users * tracesEach; number++) {
      String text = path.replace("%", word(number % users));
      switch (source) {
        case "route" -> recording.request("crm", text);
        case "name" -> recording.trace("crm", "SERVER", "GET " + text);
        default -> recording.request("app", "/buy").client("crm", 1, 2).tag("uri", text);
      }
    }
    if (source.equals("callee")) {
      recording.request("crm", "/status");
    }
    TracedSystem system = system();

    assertThat(TracedRequirements.text("synod design", "shop", List.of(), system))
        .doesNotContain("alice", "garcia");
    assertThat(system.services().getLast().endpoints()).map(Endpoint::id).contains(endpoint);
    assertThat(system.notes()).anyMatch(note -> note.endsWith("share the file: crm."));
  }

  @Test
  void theResourcesOfARouterStayApart() {
    for (int number = 0; number < 120; number++) {
      recording.request("shop", "/api/v1/" + word(number % 12));
      recording.request("shop", "/v1beta1/" + word(number % 20) + "/{id}");
    }

    assertThat(system().services().getFirst().endpoints())
        .hasSize(32)
        .allMatch(endpoint -> endpoint.route() != null);
  }

  @Test
  void theLoadOfCallsToProvidersBeyondTheLimitIsStated() {
    Part request = recording.request("shop", "/buy");
    for (int number = 0; number < 66; number++) {
      request.client("bank", 1, 2).tag("rpc.system", "grpc").tag("rpc.method", word(number));
    }

    assertThat(system().notes()).anyMatch(note -> note.contains("providers: 20/s to bank."));
  }
}
