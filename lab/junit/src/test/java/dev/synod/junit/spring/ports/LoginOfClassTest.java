package dev.synod.junit.spring.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.SimulatedRun;
import dev.synod.junit.jvm.WithAgent;
import dev.synod.testing.Integration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;

/** A thread of the web server handles a login of the class on the real clock. */
@Integration
@WithAgent
@WithStore
class LoginOfClassTest {

  private static final String VISITS = "http://127.0.0.1:${local.server.port}/store/visits";
  private static String session;

  @BeforeAll
  static void logIn(@Value(VISITS) String url) {
    ResponseEntity<Void> reply = RestClient.create().get().uri(url).retrieve().toBodilessEntity();
    session = reply.getHeaders().getFirst("Set-Cookie").replaceFirst(";.*", "");
  }

  @Test
  void itsSessionHasNotExpiredInTheRuns(SimulatedRun run, @Value(VISITS) String url) {
    var visit = RestClient.create().get().uri(url).header("Cookie", session);
    assertThat(visit.retrieve().body(Integer.class)).isEqualTo(2);
  }
}
