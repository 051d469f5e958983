package com.example.courses;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Takes one course through all endpoints, one request after the other. It knows nothing of Synod.
 */
@SpringBootTest(properties = "school.bcrypt-strength=4")
@AutoConfigureMockMvc
class SchoolTest {

  private final MockMvc mvc;
  private final JsonMapper json = new JsonMapper();

  SchoolTest(@Autowired MockMvc mvc) {
    this.mvc = mvc;
  }

  @Test
  void aCourseIsTaughtAndReviewed() throws Exception {
    String ada = join("ada");
    String bob = join("bob");
    send(200, bob, put("/members/me"), "{'name': 'Robert'}");
    send(
        204,
        bob,
        put("/members/me/password"),
        "{'oldPassword': 'bob-secret', 'newPassword': 'better-secret'}");
    send(
        201,
        bob,
        post("/members/me/payments").header("Idempotency-Key", "pay-1"),
        "{'cents': 9000}");

    String course =
        "/courses/"
            + id(
                send(
                    201,
                    ada,
                    post("/courses"),
                    "{'title': 'SQL', 'priceCents': 2000, 'seats': 5}"));
    send(200, ada, put(course), "{'title': 'Transactions', 'priceCents': 2500}");
    String lesson =
        course + "/lessons/" + id(send(201, ada, post(course + "/lessons"), "{'title': 'Locks'}"));
    send(200, ada, put(lesson), "{'title': 'Row locks'}");
    send(200, ada, post(course + "/publication"), "");
    assertEquals(1, send(200, bob, get("/courses"), "").size());
    assertEquals(1, send(200, bob, get(course + "/lessons"), "").size());
    attend(course, bob);

    String review =
        "/reviews/" + id(send(201, bob, post(course + "/reviews"), "{'stars': 4, 'text': 'Good'}"));
    send(200, bob, put(review), "{'stars': 5, 'text': 'Very good'}");
    send(200, ada, post(review + "/votes"), "");
    assertEquals(1, send(200, ada, get(course + "/reviews"), "").path(0).path("votes").asInt());

    send(204, bob, delete(review), "");
    send(204, ada, delete(lesson), "");
    send(204, ada, delete(course), "");
    send(204, bob, delete("/logins/current"), "");
    send(401, bob, get("/members/me"), "");
  }

  private void attend(String course, String student) throws Exception {
    String first = "/enrollments/" + id(send(201, student, post(course + "/enrollments"), ""));
    send(200, student, post(first + "/cancellation"), "");
    String second = "/enrollments/" + id(send(201, student, post(course + "/enrollments"), ""));
    send(200, student, post(second + "/completion"), "");
    send(409, student, post(second + "/cancellation"), "");
    assertEquals(6500, send(200, student, get("/members/me"), "").path("creditCents").asLong());
  }

  /** Registers a member, and returns their token. */
  private String join(String name) throws Exception {
    String credentials = "'email': '" + name + "@example.com', 'password': '" + name + "-secret'";
    send(201, "", post("/members"), "{" + credentials + ", 'name': '" + name + "'}");
    return send(201, "", post("/logins"), "{" + credentials + "}").path("token").asString();
  }

  private JsonNode send(
      int expected, String token, MockHttpServletRequestBuilder request, String body)
      throws Exception {
    if (!token.isEmpty()) {
      request.header(HttpHeaders.AUTHORIZATION, BearerTokens.SCHEME + token);
    }
    if (!body.isEmpty()) {
      request.contentType(MediaType.APPLICATION_JSON).content(body.replace('\'', '"'));
    }
    MockHttpServletResponse response = mvc.perform(request).andReturn().getResponse();
    assertEquals(expected, response.getStatus());
    return json.readTree(response.getContentAsString());
  }

  private static long id(JsonNode created) {
    return created.path("id").asLong();
  }
}
