package dev.synod.patterns.idempotency.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A retry from another JVM can have the members of its JSON in another order. */
class ReorderedJsonTest {

  private static final String FIRST = "{\"to\":{\"id\":7,\"bank\":1},\"cents\":[5,6]}";
  private static final String SORTED = "{\"cents\":[5,6],\"to\":{\"bank\":1,\"id\":7}}";
  private static final String OTHER_ORDER = "{\"cents\": [5, 6], \"to\": {\"id\":7,\"bank\":1}}";

  private final Shop shop = new Shop();

  private static HttpRequest request(String type, String body) {
    var headers = Map.of("Content-Type", List.of(type), IdempotentHttp.KEY, List.of(Shop.KEY));
    return IdempotentHttp.request(
        "POST", "/orders", headers, body.getBytes(StandardCharsets.UTF_8));
  }

  private static HttpRequest json(String body) {
    return request("application/json; charset=utf-8", body);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST, SORTED})
  void everyOrderGetsTheStoredResponseAndNoOtherValueDoes(String first) {
    shop.host.run(() -> {
      HttpResponse original = shop.order(json(first));
      for (String retry : List.of(FIRST, SORTED, OTHER_ORDER)) {
        assertThat(shop.order(json(retry)))
            .isEqualTo(original.with(IdempotentHttp.REPLAYED, "true"));
      }
      for (String other : List.of(FIRST.replace("5,6", "6,5"), FIRST.replace("7", "7.0"))) {
        assertThat(shop.order(json(other)).status()).isEqualTo(422);
      }
      assertThat(shop.orders).isOne();
    });
  }

  @Test
  void aReorderedRetryOfAnUnresolvedRequestIsNotToldToUseANewKey() {
    shop.host.run(() -> {
      shop.order(shop.http(), json(FIRST), 500);

      assertThat(shop.order(json(OTHER_ORDER)).status()).isEqualTo(409);
    });
  }

  @Test
  void otherMediaTypesAreComparedByteForByte() {
    shop.host.run(() -> {
      shop.order(request("text/plain", FIRST));

      assertThat(shop.order(request("text/plain", SORTED)).status()).isEqualTo(422);
    });
  }

  @Test
  void aDeeplyNestedBodyIsHandled() {
    shop.host.run(() -> assertThat(shop.order(json("[".repeat(500_000))).status()).isEqualTo(201));
  }
}
