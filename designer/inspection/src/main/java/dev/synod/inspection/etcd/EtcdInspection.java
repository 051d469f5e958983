package dev.synod.inspection.etcd;

import dev.synod.inspection.address.ServerUrl;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Snapshot;
import dev.synod.inspection.server.Snapshot.Counters;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.TimeBudget;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a member of etcd. The right to read names of keys would show their values too, so it reads
 * neither, and all keys stand for one table.
 */
public final class EtcdInspection implements Inspection {

  private static final int USUAL_PORT = 2_379;

  private final HttpClient client;
  private final String base;
  private final TimeBudget budget = new TimeBudget();
  private String token = "";
  private String version = "";

  private EtcdInspection(ServerUrl url) {
    SSLContext tls = url.tls();
    InetSocketAddress server = url.server(USUAL_PORT);
    this.base =
        "%s://%s:%d"
            .formatted(tls == null ? "http" : "https", server.getHostString(), server.getPort());
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofMillis(TimeBudget.REQUEST_MILLIS));
    this.client = (tls == null ? builder : builder.sslContext(tls)).build();
  }

  /**
   * Connects to a member.
   *
   * @param url such as {@code etcd://server:2379}
   * @param user empty if there is none
   * @throws InspectionException if the member refuses or does not answer
   */
  public static EtcdInspection open(String url, String user, @Nullable String password) {
    if (!user.isEmpty() && password == null) {
      throw new InspectionException("a password is required", true);
    }
    EtcdInspection inspection = new EtcdInspection(new ServerUrl(url).requireKnownParameters());
    try {
      inspection.version = inspection.metrics().one("etcd_server_version").label("server_version");
      if (!user.isEmpty() && password != null) {
        Map<String, String> login = Map.of("name", user, "password", password);
        inspection.token = inspection.ask("auth/authenticate", login).path("token").asString("");
      }
      return inspection;
    } catch (InspectionException failure) {
      inspection.close();
      throw failure;
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base + path));
  }

  /** The HTTP client's own timeout covers only the headers of the response. */
  private HttpResponse<String> send(HttpRequest.Builder request, long millis) {
    var answer = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    try {
      return answer.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failure) {
      throw new InspectionException(
          switch (failure.getCause()) {
            case ConnectException refused -> "cannot connect to the server";
            case IOException broken ->
                "no valid etcd response (%s). If the server uses TLS, add ?ca=FILE to the URL"
                    .formatted(ReadingSession.reason(broken));
            case null, default -> ReadingSession.reason(failure);
          });
    } catch (TimeoutException | InterruptedException late) {
      answer.cancel(true);
      throw new InspectionException("no response within %d ms".formatted(millis));
    }
  }

  private Metrics metrics() {
    return Metrics.of(budget.spend(() -> send(request("/metrics"), budget.nextMillis())).body());
  }

  /** Calls a method of the gateway. */
  private JsonNode ask(String method, Map<String, String> arguments) {
    JsonMapper json = JsonMapper.shared();
    HttpRequest.Builder request =
        request("/v3/" + method)
            .POST(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(arguments)));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    HttpResponse<String> response = budget.spend(() -> send(request, budget.nextMillis()));
    String reason = response.body().lines().findFirst().orElse("status " + response.statusCode());
    try {
      JsonNode answer = json.readTree(response.body());
      if (response.statusCode() == 200) {
        return answer;
      }
      throw new InspectionException(answer.path("message").asString(reason));
    } catch (JacksonException noJson) {
      throw new InspectionException(reason);
    }
  }

  private JsonNode members() {
    return ask("cluster/member/list", Map.of());
  }

  @Override
  public String engine() {
    return "etcd";
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public String system() {
    try {
      return members().path("header").path("cluster_id").asString("");
    } catch (InspectionException refused) {
      return "";
    }
  }

  @Override
  public Schema schema() {
    Metrics metrics = metrics();
    Table keys =
        new Table(
            "keys",
            metrics.count("etcd_debugging_mvcc_keys_total"),
            metrics.count("etcd_mvcc_db_total_size_in_use_in_bytes"),
            List.of(),
            null,
            true);
    return new Schema(
        List.of(keys),
        List.of(),
        List.of(),
        List.of(
            "rates per key prefix, because etcd has only member-wide counters",
            "watches, and reads on etcd members that were not passed to --from"));
  }

  /** Each member applies all writes, and counts only the reads of its own clients. */
  @Override
  public Snapshot counters() {
    Metrics metrics = metrics();
    long reads =
        metrics.named("grpc_server_started_total").stream()
            .filter(calls -> calls.label("grpc_method").equals("Range"))
            .mapToLong(calls -> (long) calls.value())
            .sum();
    long puts = metrics.count("etcd_mvcc_put_total");
    long deletes = metrics.count("etcd_mvcc_delete_total");
    double since = metrics.one("process_start_time_seconds").value();
    // A member tells its clock only to the second.
    return new Snapshot(
        System.currentTimeMillis() / 1e3,
        String.valueOf(since),
        since,
        false,
        Map.of(Snapshot.SERVER, new Counters(reads + puts + deletes, 0, puts, deletes)));
  }

  @Override
  public List<Finding> findings() {
    return checks().findings();
  }

  private EtcdChecks checks() {
    Metrics metrics = metrics();
    // Alarms go through the log, and would wait in vain without a leader.
    boolean led = metrics.count("etcd_server_has_leader") == 1;
    return new EtcdChecks(
        metrics,
        this::members,
        () -> {
          if (!led) {
            throw new InspectionException("the cluster has no leader");
          }
          return ask("maintenance/alarm", Map.of("action", "GET"));
        });
  }

  @Override
  public Redundancy redundancy() {
    return checks().redundancy();
  }

  @Override
  public SyncTimer syncTimer() {
    return metrics().fsyncs();
  }

  @Override
  public double roundTripMillis() {
    return TimeBudget.millisOf(() -> send(request("/version"), TimeBudget.REQUEST_MILLIS));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
