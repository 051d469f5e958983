package dev.synod.junit.spring.ports;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import dev.synod.junit.Request;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.spring.Simulated;
import io.restassured.filter.session.SessionFilter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.client.TestRestTemplate;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.client.RestTemplate;

/** The clients of tests that only this module has on its class path. */
@WithStore
class BootClientsTest {

  @Autowired TestRestTemplate rest;
  @Autowired WebTestClient web;
  @LocalServerPort int port;

  private final RestTemplate apache = Transports.named("HttpComponentsClientHttpRequestFactory");
  private int realRedirect;

  /** Groovy starts by waiting for a real thread, on a busy machine for longer than a run may. */
  @BeforeAll
  static void startGroovy() throws ClassNotFoundException {
    Class.forName("org.codehaus.groovy.control.ResolveVisitor");
  }

  @BeforeEach
  void visitOnce() {
    visit();
    realRedirect = rest.getForEntity("/moved/302", String.class).getStatusCode().value();
  }

  private String visit() {
    return apache.getForObject("http://localhost:" + port + "/store/visits", String.class);
  }

  @Test
  void theInjectedClientsReachTheApplication(SimulatedRun run) {
    assertThat(run.request("ann", () -> rest.postForObject("/buy/ann", "", String.class)).result())
        .isEqualTo("sold");
    web.post().uri("/buy/bob").exchange().expectStatus().isEqualTo(409);
    assertThat(rest.withBasicAuth("ann", "secret").getForObject("/sales", Integer.class)).isOne();
  }

  @Test
  void apacheHttpClientTreatsCookiesAndRedirectsAsItIsSetUpTo(SimulatedRun run) {
    assertThat(visit()).isEqualTo("2");
    assertThat(rest.getForObject("/visits", String.class)).isEqualTo("1");
    assertThat(rest.getForObject("/visits", String.class)).isEqualTo("1");
    assertThat(rest.getForEntity("/moved/302", String.class).getStatusCode().value())
        .isEqualTo(realRedirect);
  }

  @Test
  @Simulated(faultLimit = 1)
  void restAssuredReachesTheApplicationAndMeetsFaults(SimulatedRun run) throws Exception {
    Request<?> ann =
        run.request("ann", () -> given().port(port).post("/store/add/ann").then().statusCode(200));
    run.join();
    assertThat(Integer.parseInt(given().port(port).get("/store/sales").asString()))
        .isBetween(ann.succeeded() ? 1 : 0, ann.mayHaveSucceeded() ? 1 : 0);
  }

  @Test
  @Simulated(seeds = 1)
  void restAssuredHandlesItsOwnSessionsAndRedirects(SimulatedRun run) {
    SessionFilter session = new SessionFilter();
    given().port(port).filter(session).get("/store/visits").then().body(equalTo("1"));
    given().port(port).filter(session).get("/store/visits").then().body(equalTo("2"));
    assertThat(given().port(port).get("/store/moved/302").asString()).contains("moved");
    given()
        .port(port)
        .multiPart("file", "a.txt", new byte[] {'x'})
        .multiPart("note", "note")
        .post("/store/upload")
        .then()
        .body(equalTo("note a.txt x"));
  }
}
