package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ActionContext;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.spring.Applications;
import dev.synod.spring.call.PaymentProvider.Behavior;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.testing.Large;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The endpoint of the payments guide, in an application with Spring Boot's own client. */
@Large
class PaymentEndpointTest {

  @EnableAutoConfiguration
  @RestController
  static class Payments {
    private final RestClient bank;

    Payments(RestClient.Builder builder, CallInterceptors calls, @Value("${bank}") String url) {
      bank = builder.baseUrl(url).requestInterceptor(calls.to("bank")).build();
    }

    @PostMapping("/payments")
    @Idempotent(recovery = Recovery.RUN_AGAIN)
    public String pay(@RequestBody Order order) {
      UUID key = ActionContext.current().keyFor("charge");
      return bank.post()
          .uri("/charges")
          .header("Idempotency-Key", key.toString())
          .body(order)
          .retrieve()
          .body(String.class);
    }
  }

  @Test
  void aClientsRetryGetsTheChargeWhoseResponseWasLost() throws Exception {
    try (var provider = new PaymentProvider(Dialect.STRIPE, Instant::now);
        var application =
            new SpringApplicationBuilder(Payments.class)
                .properties(
                    "server.address=127.0.0.1",
                    "server.port=0",
                    "bank=" + provider.url(),
                    "spring.datasource.url=" + Applications.newDatabase(),
                    "synod.calls.bank.timeout-duration=1m",
                    "synod.calls.bank.max-attempts=1")
                .run()) {
      String port = application.getEnvironment().getProperty("local.server.port");
      RestClient client = RestClient.create("http://127.0.0.1:" + port);
      provider.next(Behavior.LOST_RESPONSE);

      assertThat(statusOfPayment(client)).isGreaterThanOrEqualTo(500);
      assertThat(statusOfPayment(client)).isEqualTo(200);
      assertThat(provider.sent("Idempotency-Key")).hasSize(2);
      assertThat(provider.ledger()).hasSize(1);
    }
  }

  private static Integer statusOfPayment(RestClient client) {
    return client
        .post()
        .uri("/payments")
        .header("Idempotency-Key", "8e03978e-40d5-43dd-bc93-6894a57f9324")
        .body(Shop.ORDER)
        .exchange((request, response) -> response.getStatusCode().value());
  }
}
