package dev.synod.patterns.idempotency.http;

import static dev.synod.patterns.idempotency.http.Shop.header;
import static dev.synod.patterns.idempotency.http.Shop.request;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys in quotes, as the draft has them, and bare, as clients of Stripe's style send them. */
class KeyFormTest {

  private final Shop shop = new Shop();

  private HttpResponse order(String field) throws InterruptedException {
    return shop.order(request("POST", "two hats", field));
  }

  @Test
  void aKeyIsTheSameInQuotesAndBare() {
    Map<String, String> quoted = new TreeMap<>();
    quoted.put("8e03978e-40d5-43e8-bc93-6894a57f9324", "\"8e03978e-40d5-43e8-bc93-6894a57f9324\"");
    quoted.put("17", "\"17\";v=1");
    quoted.put("aGF0cw==", "\"aGF0cw==\"");
    quoted.put("o'hara; 2", "\"o'hara; 2\"");
    quoted.put("a\"b\\c", "\"a\\\"b\\\\c\"");
    shop.host.run(() -> {
      for (Map.Entry<String, String> key : quoted.entrySet()) {
        assertThat(header(order(key.getKey()), IdempotentHttp.REPLAYED)).isEmpty();
        assertThat(header(order(key.getValue()), IdempotentHttp.REPLAYED)).contains("true");
        assertThat(header(order(" " + key.getKey() + " "), IdempotentHttp.REPLAYED))
            .contains("true");
      }
      assertThat(shop.orders).isEqualTo(quoted.size());
    });
  }

  /** No key, two that a server has joined in one field, quotes without end, control characters. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "\"\"",
        "a, b",
        "a,b",
        "\"a\", \"b\"",
        "\"a",
        "\"a\" b",
        "a\tb",
        "a\u007f",
        "\u00e4"
      })
  void whatIsNoSingleKeyIsMalformed(String field) {
    shop.host.run(() -> {
      assertThat(order(field).status()).isEqualTo(400);
      assertThat(shop.storeCalls).isZero();
    });
  }

  @Test
  void aKeyHasAtMost255CharactersInEitherForm() {
    String longest = "x".repeat(255);
    shop.host.run(() -> {
      assertThat(order(longest).status()).isEqualTo(201);
      assertThat(order("\"" + longest + "\"").status()).isEqualTo(201);
      assertThat(order(longest + "x").status()).isEqualTo(400);
      assertThat(order("\"" + longest + "x\"").status()).isEqualTo(400);
      assertThat(shop.orders).isOne();
    });
  }
}
