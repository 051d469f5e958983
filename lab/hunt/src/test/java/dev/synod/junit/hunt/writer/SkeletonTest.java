package dev.synod.junit.hunt.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Operation.Input;
import dev.synod.junit.hunt.result.Operation.Kind;
import dev.synod.junit.hunt.result.Operation.Source;
import dev.synod.junit.hunt.result.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkeletonTest {

  private static final String NAME = "AllOperationsTest";
  private static final Place PLACE = new Place("shop.Jobs$Night", "run", "Jobs.java", 7);

  private static final List<Operation> OPERATIONS =
      List.of(
          endpoint("DELETE /api/shelves/{id}"),
          endpoint("DELETE /api/articles/{id}"),
          endpoint("POST /api/articles/{id}/publish", new Input(Source.QUERY, "shelveId", "1")),
          endpoint("PUT /api/articles/{id:\\d{1,3}}", json("{\"id\": 1, \"title\": \"100%\"}")),
          endpoint("POST /users", json("{\"name\": \"text\", \"email\": \"user@example.com\"}")),
          endpoint(
              "PATCH /users/{id}",
              json("{\"name\": \"text\", \"email\": \"user@example.com\", \"on\": true}")),
          endpoint("PUT /users/{id}/age", new Input(Source.QUERY, "years", "1")),
          endpoint("PUT /users/{id}/state", json("{\"on\": true}")),
          endpoint("POST /requests", new Input(Source.PART, "it", "[" + "1, ".repeat(40) + "1]")),
          endpoint(
              "POST /trips",
              new Input(Source.HEADER, "X-Sharer-User-Id", "1"),
              new Input(Source.HEADER, "X-Request-Id", "text"),
              json("{\"start\": \"2030-01-31\", \"end\": \"2030-01-31\", \"ownerId\": 1}")),
          endpoint("POST /api/articles", json("{\"id\": 1, \"shelveId\": 1, \"title\": \"text\"}")),
          endpoint("POST /api/shelves", new Input(Source.HEADER, "X-Key", "text")),
          endpoint("POST /api/classes/{class}/photo", new Input(Source.PART, "file", "")),
          endpoint("ANY /\\u000a\"é/**"),
          endpoint("POST /logout"),
          endpoint("POST /login"),
          endpoint("POST /register"),
          new Operation(Kind.JOB, "Night.run", PLACE, List.of()),
          new Operation(
              Kind.LISTENER, "Night.paid", PLACE, List.of(new Input(Source.ARGUMENT, "it", "{}"))));

  private final String text =
      Skeleton.of(OPERATIONS, Set.of("POST /login"), SkeletonTest.class.getName()).text();

  private static Operation endpoint(String name, Input... inputs) {
    return new Operation(Kind.ENDPOINT, name, null, List.of(inputs));
  }

  private static Input json(String example) {
    return new Input(Source.BODY, "application/json", example);
  }

  @Test
  void aResourceIsCreatedBeforeItsUsersAndDeletedAfterThem() {
    assertThat(text)
        .containsSubsequence(
            "post(\"/register\")",
            "// POST /login, which no other test reaches",
            "post(\"/api/shelves\")",
            "String shelveId = idOf(createdShelve, \"id\");",
            "{\"shelveId\": %s, \"title\": \"text\"}",
            "put(\"/api/articles/{id}\", articleId)",
            "{\"id\": %s, \"title\": \"100%%\"}",
            "post(\"/api/articles/{id}/publish\", articleId).param(\"shelveId\", shelveId)",
            "call(\"shop.Jobs$Night\", \"run\");",
            "delete(\"/api/articles/{id}\", articleId)",
            "delete(\"/api/shelves/{id}\", shelveId)",
            "post(\"/logout\")");
  }

  @Test
  void eachUpdateChangesValuesAndEachPartialOneAnotherField() {
    assertThat(String.join("\n", Code.textsIn(text)))
        .containsPattern("/users/\\{id}\napplication/json\n *\\{\"name\": \"text\\d\"}")
        .containsPattern(
            "/users/\\{id}\napplication/json\n *\\{\"email\": \"user\\d@example.com\"}")
        .containsPattern("years\n[2-9]")
        .contains("{\"on\": false}");
  }

  @Test
  void aHeaderNamesTheCreatedUserAndAPeriodHasALength() {
    assertThat(text)
        .containsSubsequence(
            "String userId = idOf(createdUser, \"id\");",
            ".header(\"X-Sharer-User-Id\", userId)",
            ".header(\"X-Request-Id\", \"text\")",
            "{\"start\": \"2030-01-31\", \"end\": \"2031-01-31\", \"ownerId\": %s}");
  }

  @Test
  void itCompiles(@TempDir Path directory) throws Exception {
    Class<?> compiled = Compilation.of(Map.of(NAME, text), directory).get(NAME);

    assertThat(compiled.getDeclaredMethods())
        .filteredOn(method -> method.isAnnotationPresent(Test.class))
        .hasSize(1);
  }
}
