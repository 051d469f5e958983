package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.UnitOfWork;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.mock.http.client.MockClientHttpRequest;

@ExtendWith(OutputCaptureExtension.class)
class RequestKeysTest {

  private final RequestKeys keys = new RequestKeys("bank");

  private RequestKeys.Key key(String url, String type, String body) {
    var request = new MockClientHttpRequest(HttpMethod.POST, URI.create(url));
    request.getHeaders().setContentType(MediaType.parseMediaType(type));
    return keys.of(request, null, body.getBytes(StandardCharsets.UTF_8));
  }

  private RequestKeys.Key key(String body) {
    return key("http://bank/charges", "application/json", body);
  }

  @SuppressWarnings("deprecation") // The result is a run without an ID, as in earlier releases.
  private static Scope attemptOf(String task) {
    return UnitOfWork.NONE.identifiedBy("task", "charges", task).enter();
  }

  /** Returns the keys of one attempt of a task, whose requests all succeed. */
  private List<String> attempt(String task, String... bodies) {
    List<String> sent = new ArrayList<>();
    try (Scope unit = attemptOf(task)) {
      for (String body : bodies) {
        RequestKeys.Key key = key(body);
        key.onSuccess().run();
        sent.add(key.value());
      }
    }
    return sent;
  }

  @Test
  void aRetryThatSkipsOrReordersRequestsSendsTheKeysOfTheFirstAttempt() {
    List<String> first = attempt("1", "{\"item\":1}", "{\"item\":2}", "{\"item\":3}");
    assertThat(attempt("1", "{\"item\":3}", "{\"item\":2}"))
        .containsExactly(first.get(2), first.get(1));
    assertThat(attempt("2", "{\"item\":1}")).doesNotContainAnyElementsOf(first);
  }

  @Test
  void anEqualRequestIsNewAfterASuccessAndARetryAfterAFailure() {
    List<String> twice = attempt("1", "{}", "{}");
    assertThat(twice).doesNotHaveDuplicates().isEqualTo(attempt("1", "{}", "{}"));
    try (Scope unit = attemptOf("1")) {
      assertThat(List.of(key("{}").value(), key("{}").value())).containsOnly(twice.getFirst());
    }
  }

  @Test
  void whatVariesBetweenInstancesDoesNotChangeTheKey() {
    try (Scope unit = attemptOf("1")) {
      assertThat(
              key("http://a/charges?x=1&y=2", "application/json", "{\"from\":1,\"to\":2}").value())
          .isEqualTo(
              key("http://b/charges?y=2&x=1", "application/json", "{\"to\":2,\"from\":1}").value())
          .isNotEqualTo(
              key("http://a/charges?x=1&y=2", "application/json", "{\"from\":2,\"to\":1}").value())
          .isNotEqualTo(
              key("http://a/refunds?x=1&y=2", "application/json", "{\"from\":1,\"to\":2}").value());
      assertThat(
              key("http://a/", "multipart/form-data;boundary=Qx1", "--Qx1\r\nhat--Qx1--").value())
          .isEqualTo(
              key("http://a/", "multipart/form-data;boundary=Zy2", "--Zy2\r\nhat--Zy2--").value());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application/json | {"from":{"id":1},"to":{"id":2}}   | {"from":{"id":2},"to":{"id":1}}
          application/json | [{"to":1,"n":5},{"to":2,"n":7}]   | [{"to":1,"n":7},{"to":2,"n":5}]
          application/json | {"route":[1,2]}                   | {"route":[2,1]}
          application/json | {"note":"a,b,c,d"}                | {"note":"a,c,b,d"}
          text/csv         | 1,2,100                           | 2,1,100
          application/x-www-form-urlencoded | stop=a&stop=b    | stop=b&stop=a
          """)
  void aRetryThatSkipsARequestDoesNotGiveItsKeyToOneWithTheSameValuesInOtherPlaces(
      String type, String sent, String other) {
    try (Scope unit = attemptOf("1")) {
      assertThat(key("http://a/", type, other).value())
          .isNotEqualTo(key("http://a/", type, sent).value());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application/hal+json | [{"a":{"x":"}","y":2},"b":3}] | [{"b":3, "a":{"y":2, "x":"}"}}]
          application/x-www-form-urlencoded | a=1&b=2&a=3      | b=2&a=1&a=3
          """)
  void theOrderOfNestedMembersAndOfFormFieldsDoesNotChangeTheKey(
      String type, String sent, String again) {
    try (Scope unit = attemptOf("1")) {
      assertThat(key("http://a/", type, again).value())
          .isEqualTo(key("http://a/", type, sent).value());
    }
  }

  /** Instances of different releases retry each other's tasks, so the digest must not change. */
  @Test
  void theKeyIsAStableVersion4Uuid() {
    UUID key = UUID.fromString(attempt("1", "{\"item\":1}").getFirst());
    assertThat(List.of(key.version(), key.variant())).containsExactly(4, 2);
    assertThat(key).hasToString("42c9b532-0814-4e45-ad02-6ef1a51bf4ed");
  }

  @Test
  void equalRequestsOfOneAttemptAreReported(CapturedOutput output) {
    attempt("1", "{\"item\":1}", "{\"item\":2}");
    assertThat(output.getOut()).doesNotContain("depend on their order");
    attempt("1", "{}", "{}", "{}");
    assertThat(output.getOut()).containsOnlyOnce("depend on their order");
  }

  @Test
  void aKeyOutsideAUnitIsRandomAndReported(CapturedOutput output) {
    assertThat(key("{}").value()).isNotEqualTo(key("{}").value());
    assertThat(output.getOut()).containsOnlyOnce("'bank' has a random Idempotency-Key");
  }
}
