package dev.synod.clients;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.Timeout;

/** The classic, blocking API of Apache HttpClient 5. */
final class ApacheFacts {

  private static final String APACHE = "Apache HttpClient";

  private ApacheFacts() {}

  @Fact(of = APACHE, when = "POST gets 503 or 429")
  static String busy(Setting setting) throws IOException {
    return same(send("POST", "503 Unavailable", setting), send("POST", "429 Too Many", setting));
  }

  @Fact(of = APACHE, when = "POST gets 500, 502 or 504, or loses its connection")
  static String failed(Setting setting) throws IOException {
    return same(
        send("POST", "500 Error", setting),
        send("POST", "502 Bad Gateway", setting),
        send("POST", "504 Timeout", setting),
        send("POST", HttpStub.DROP, setting));
  }

  @Fact(of = APACHE, when = "PUT or DELETE loses its connection")
  static String idempotent(Setting setting) throws IOException {
    return same(send("PUT", HttpStub.DROP, setting), send("DELETE", HttpStub.DROP, setting));
  }

  private static String same(String... observations) {
    return Stream.of(observations).distinct().collect(Collectors.joining(" or "));
  }

  private static String send(String method, String response, Setting setting) throws IOException {
    HttpClientBuilder builder = HttpClients.custom();
    if (setting.is("disableAutomaticRetries()")) {
      builder.disableAutomaticRetries();
    }
    try (CloseableHttpClient client = builder.build()) {
      return HttpStub.count(
          response,
          stub ->
              client.execute(
                  ClassicRequestBuilder.create(method)
                      .setUri(stub.url())
                      .setEntity("order=42")
                      .build(),
                  ignored -> null));
    }
  }

  @Fact(of = APACHE, when = "Pause before that retry, without and with Retry-After: 3600")
  static String pause(Setting setting) {
    var response = new BasicHttpResponse(503);
    var context = HttpClientContext.create();
    var strategy = DefaultHttpRequestRetryStrategy.INSTANCE;
    String plain = Words.millis(strategy.getRetryInterval(response, 1, context).toMilliseconds());
    response.addHeader("Retry-After", "3600");
    return plain
        + ", "
        + Words.millis(strategy.getRetryInterval(response, 1, context).toMilliseconds());
  }

  /** Reads the timeout of the socket on which a response has arrived. */
  @Fact(of = APACHE, when = "Read timeout")
  static String readTimeout(Setting setting) throws IOException {
    var config = RequestConfig.custom();
    if (setting.is("RequestConfig.Builder.setResponseTimeout(5, SECONDS)")) {
      config.setResponseTimeout(5, TimeUnit.SECONDS);
    }
    var seen = new AtomicReference<Timeout>();
    var executor =
        new HttpRequestExecutor() {
          @Override
          public ClassicHttpResponse execute(
              ClassicHttpRequest request,
              HttpClientConnection connection,
              HttpResponseInformationCallback callback,
              HttpContext context)
              throws IOException, HttpException {
            seen.set(connection.getSocketTimeout());
            return super.execute(request, connection, callback, context);
          }
        };
    try (var stub = new HttpStub("200 OK");
        var client =
            HttpClients.custom()
                .setDefaultRequestConfig(config.build())
                .setRequestExecutor(executor)
                .build()) {
      client.execute(new HttpGet(stub.url()), ignored -> null);
    }
    return Words.millis(seen.get().toMilliseconds());
  }

  @Fact(of = APACHE, when = "Connect timeout")
  static String connectTimeout(Setting setting) {
    var config = ConnectionConfig.custom();
    if (setting.is("ConnectionConfig.Builder.setConnectTimeout(2, SECONDS)")) {
      config.setConnectTimeout(2, TimeUnit.SECONDS);
    }
    return Words.millis(config.build().getConnectTimeout().toMilliseconds());
  }

  @Fact(of = APACHE, when = "Connections per host, and in total")
  static String pool(Setting setting) throws IOException {
    var builder = PoolingHttpClientConnectionManagerBuilder.create();
    if (setting.is("setMaxConnPerRoute(50).setMaxConnTotal(100)")) {
      builder.setMaxConnPerRoute(50).setMaxConnTotal(100);
    }
    try (var pool = builder.build()) {
      return pool.getDefaultMaxPerRoute() + ", " + pool.getMaxTotal();
    }
  }

  @Fact(of = APACHE, when = "Wait for a pooled connection")
  static String lease(Setting setting) {
    var config = RequestConfig.custom();
    if (setting.is("RequestConfig.Builder.setConnectionRequestTimeout(1, SECONDS)")) {
      config.setConnectionRequestTimeout(1, TimeUnit.SECONDS);
    }
    return Words.millis(config.build().getConnectionRequestTimeout().toMilliseconds());
  }
}
