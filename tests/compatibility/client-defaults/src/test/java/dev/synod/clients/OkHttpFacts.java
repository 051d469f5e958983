package dev.synod.clients;

import java.io.IOException;
import java.time.Duration;
import okhttp3.FormBody;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/** OkHttp 4 and 5. */
final class OkHttpFacts {

  private OkHttpFacts() {}

  @Fact(of = "OkHttp", when = "POST loses a reused connection")
  static String dropped(Setting setting) throws IOException {
    return post(HttpStub.DROP, true, setting);
  }

  @Fact(of = "OkHttp", when = "POST loses a new connection")
  static String droppedAtOnce(Setting setting) throws IOException {
    return post(HttpStub.DROP, false, setting);
  }

  @Fact(of = "OkHttp", when = "POST gets 408")
  static String requestTimeout(Setting setting) throws IOException {
    return post("408 Timeout", false, setting);
  }

  private static String post(String response, boolean reused, Setting setting) throws IOException {
    var builder = new OkHttpClient.Builder();
    if (setting.is("retryOnConnectionFailure(false)")) {
      builder.retryOnConnectionFailure(false);
    }
    OkHttpClient client = builder.build();
    return HttpStub.count(
        response,
        stub -> {
          if (reused) {
            client.newCall(new Request.Builder().url(stub.healthUrl()).build()).execute().close();
          }
          var body = new FormBody.Builder().add("order", "42").build();
          client
              .newCall(new Request.Builder().url(stub.url()).post(body).build())
              .execute()
              .close();
        });
  }

  @Fact(of = "OkHttp", when = "Connect, read and whole-call timeouts")
  static String timeouts(Setting setting) {
    var builder = new OkHttpClient.Builder();
    if (setting.is("callTimeout(ofSeconds(5))")) {
      builder.callTimeout(Duration.ofSeconds(5));
    }
    OkHttpClient client = builder.build();
    return String.join(
        ", ",
        Words.millis(client.connectTimeoutMillis()),
        Words.millis(client.readTimeoutMillis()),
        Words.millis(client.callTimeoutMillis()));
  }
}
