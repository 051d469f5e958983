package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.junit.jupiter.api.Test;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** The three faults of the guide, each in a client that has it and in one that is repaired. */
@Large
class PaymentExampleTest {

  private static RestClient faulty() {
    RestClient payments = RestClient.create();
    return payments;
  }

  private static RestClient repaired(Duration readTimeout) {
    var factory =
        new HttpComponentsClientHttpRequestFactory(
            HttpClients.custom().disableAutomaticRetries().build());
    factory.setReadTimeout(readTimeout);
    RestClient payments = RestClient.builder().requestFactory(factory).build();
    return payments;
  }

  private static void charge(RestClient payments, String url) {
    payments.post().uri(url).body("order=42").retrieve().toBodilessEntity();
  }

  @Test
  void aHiddenRetryChargesTwiceAfterA503() throws IOException {
    assertThat(HttpStub.count("503 Unavailable", stub -> charge(faulty(), stub.url())))
        .isEqualTo("sent twice");
  }

  @Test
  void theRepairedClientChargesOnceAfterA503() throws IOException {
    RestClient payments = repaired(Duration.ofMinutes(1));
    assertThat(HttpStub.count("503 Unavailable", stub -> charge(payments, stub.url())))
        .isEqualTo("sent once");
  }

  @Test
  @SuppressWarnings("CheckReturnValue") // The ignored result is the fault.
  void aChargeWithoutATerminalCallIsNeverSent() throws IOException {
    RestClient payments = faulty();
    assertThat(
            HttpStub.count(
                "200 OK", stub -> payments.post().uri(stub.url()).body("order=42").retrieve()))
        .isEqualTo("never sent");
    assertThat(HttpStub.count("200 OK", stub -> charge(payments, stub.url())))
        .isEqualTo("sent once");
  }

  @Test
  void aClientWithoutATimeoutStillWaitsWhenTheRepairedOneHasGivenUp() throws Exception {
    RestClient unlimited =
        RestClient.builder().requestFactory(new JdkClientHttpRequestFactory()).build();
    try (HttpStub silent = new HttpStub(HttpStub.SILENCE)) {
      var waiting = new FutureTask<>(() -> charge(unlimited, silent.url()), null);
      Thread.ofPlatform().daemon().start(waiting);
      silent.awaitRequest();

      assertThatThrownBy(() -> charge(repaired(Duration.ofMillis(200)), silent.url()))
          .hasRootCauseInstanceOf(SocketTimeoutException.class);
      assertThat(waiting).isNotDone();
    }
  }
}
