package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import dev.synod.testing.Large;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

/** One order from its request to its shipment. A hunt derives its trials from these calls. */
@Large
@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:checkout")
class CheckoutTest {
  @Autowired WebApplicationContext context;
  @Autowired JdbcClient database;

  @Test
  @Timeout(60)
  void aPaidOrderIsShipped() throws Exception {
    send(
        post("/orders").header("Idempotency-Key", "17"),
        "{'item': 'hat', 'number': 2, 'street': '7 Hat Lane'}");
    send(put("/orders/17/note"), "{'text': 'Ring twice', 'seen': ''}");
    send(post("/orders/17/payment"), "{'authorization': 'card'}");

    while (state().equals("open")) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      assertThat(Thread.interrupted()).isFalse();
    }

    assertThat(state()).isEqualTo("shipped");
  }

  private void send(MockHttpServletRequestBuilder request, String json) throws Exception {
    request.contentType(MediaType.APPLICATION_JSON).content(json.replace('\'', '"'));
    var result = MockMvcBuilders.webAppContextSetup(context).build().perform(request).andReturn();
    assertThat(result.getResponse().getStatus()).isBetween(200, 204);
  }

  private String state() {
    return database.sql("select state from orders").query(String.class).single();
  }
}
