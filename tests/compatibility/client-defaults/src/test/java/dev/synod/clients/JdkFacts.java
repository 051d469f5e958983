package dev.synod.clients;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The two HTTP clients of the JDK. */
final class JdkFacts {

  private JdkFacts() {}

  @Fact(of = "JDK", when = "HttpClient: POST loses its connection")
  static String post(Setting setting) throws IOException {
    return dropped("POST");
  }

  @Fact(of = "JDK", when = "HttpClient: GET loses its connection")
  static String get(Setting setting) throws IOException {
    return dropped("GET");
  }

  private static String dropped(String method) throws IOException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      var discard = HttpResponse.BodyHandlers.discarding();
      return HttpStub.count(
          HttpStub.DROP,
          stub -> {
            client.send(HttpRequest.newBuilder(URI.create(stub.healthUrl())).build(), discard);
            var request = HttpRequest.newBuilder(URI.create(stub.url()));
            client.send(
                request.method(method, HttpRequest.BodyPublishers.noBody()).build(), discard);
          });
    }
  }

  @Fact(of = "JDK", when = "HttpClient: request timeout")
  static String requestTimeout(Setting setting) {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1/"));
    if (setting.is("HttpRequest.Builder.timeout(ofSeconds(5))")) {
      request.timeout(Duration.ofSeconds(5));
    }
    return Words.time(request.build().timeout().orElse(null));
  }

  @Fact(of = "JDK", when = "HttpURLConnection: POST loses its connection")
  static String urlConnection(Setting setting) throws IOException {
    boolean streaming = setting.is("setFixedLengthStreamingMode(length)");
    byte[] body = "order=42".getBytes(StandardCharsets.UTF_8);
    return HttpStub.count(
        HttpStub.DROP,
        stub -> {
          var connection = (HttpURLConnection) URI.create(stub.url()).toURL().openConnection();
          connection.setDoOutput(true);
          if (streaming) {
            connection.setFixedLengthStreamingMode(body.length);
          }
          connection.getOutputStream().write(body);
          connection.getResponseCode();
        });
  }

  @Fact(of = "JDK", when = "HttpURLConnection: read timeout")
  static String readTimeout(Setting setting) throws IOException {
    var connection = URI.create("http://127.0.0.1/").toURL().openConnection();
    if (setting.is("setReadTimeout(5000)")) {
      connection.setReadTimeout(5000);
    }
    return Words.millis(connection.getReadTimeout());
  }
}
