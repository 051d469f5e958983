package dev.synod.rehearsal.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The members of an etcd cluster as they speak HTTP, with JSON. Asks one until it fails. */
final class EtcdGateway implements AutoCloseable {

  private static final Duration CONNECTING = Duration.ofSeconds(1);
  private static final Duration ANSWERING = Duration.ofSeconds(1);

  /** Codes of gRPC after which nothing has happened: bad requests, and no space. */
  private static final List<String> REFUSALS = List.of("3", "5", "7", "8", "9");

  private final List<String> members;
  private final HttpClient http;
  private int current;

  /**
   * A client that is not connected yet.
   *
   * @param members addresses such as {@code https://etcd-1:2379}, the nearest first
   * @param address of this computer to call from
   */
  EtcdGateway(List<String> members, InetAddress address, SSLContext context) {
    this.members = List.copyOf(members);
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .localAddress(address)
            .sslContext(context)
            .connectTimeout(CONNECTING)
            .build();
  }

  /** A call ended without a result. */
  static final class CallException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean certain;

    CallException(String why, boolean certain) {
      super(why);
      this.certain = certain;
    }

    /** Whether it certainly had no effect. */
    boolean isCertain() {
      return certain;
    }
  }

  /** Runs a transaction, given in JSON, on the first member that accepts the connection. */
  JsonNode transact(String transaction) throws CallException {
    String why = "";
    for (int i = 0; i < members.size(); i++) {
      try {
        JsonNode answer = post(members.get(current), transaction);
        String code = answer.path("code").asString("");
        if (!code.isEmpty()) {
          throw new CallException(answer.path("message").asString(""), REFUSALS.contains(code));
        }
        return answer;
      } catch (ConnectException | HttpConnectTimeoutException unreachable) {
        why = members.get(current) + ": " + unreachable.getMessage();
        next();
      } catch (IOException | JacksonException lost) {
        next();
        throw new CallException(String.valueOf(lost.getMessage()), false);
      }
    }
    throw new CallException(why, true);
  }

  private void next() {
    current = (current + 1) % members.size();
  }

  private JsonNode post(String member, String transaction) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(member + "/v3/kv/txn"))
            .timeout(ANSWERING)
            .POST(HttpRequest.BodyPublishers.ofString(transaction))
            .build();
    try {
      HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
      JsonNode answer = JsonMapper.shared().readTree(response.body());
      if (answer.isObject()) {
        return answer;
      }
      throw new IOException("found %s, expected an object".formatted(response.body()));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
