package dev.synod.clients;

import java.io.IOException;
import java.time.Duration;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.netty.http.client.HttpClient;

/** Reactor Netty beneath WebClient. */
final class ReactorFacts {

  private ReactorFacts() {}

  @Fact(of = "Reactor Netty", when = "WebClient: response timeout")
  static String timeout(Setting setting) throws Exception {
    var builder = WebClient.builder();
    if (setting.is("HttpClient.responseTimeout(ofSeconds(5))")) {
      builder.clientConnector(
          new ReactorClientHttpConnector(
              HttpClient.create().responseTimeout(Duration.ofSeconds(5))));
    }
    return responseTimeout(Reflection.field(builder.build(), "exchangeFunction", "connector"));
  }

  /** The timeout of the client within one of Spring's connectors or request factories. */
  static String responseTimeout(Object adapter) throws Exception {
    var client = (HttpClient) Reflection.field(adapter, "httpClient");
    return Words.time(client.configuration().responseTimeout());
  }

  @Fact(of = "Reactor Netty", when = "WebClient: POST loses a reused connection")
  static String dropped(Setting setting) throws IOException {
    WebClient client = WebClient.create();
    return HttpStub.count(
        HttpStub.DROP,
        stub -> {
          client.get().uri(stub.healthUrl()).retrieve().toBodilessEntity().block();
          client.post().uri(stub.url()).bodyValue("order=42").retrieve().toBodilessEntity().block();
        });
  }
}
