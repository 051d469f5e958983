package dev.synod.deployment.engine.spanner;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema and the statements of a design, on Google's emulator. */
@Integration
@Essential
class SpannerTest {

  private static final String ID = "spanner-regional";
  private static final String DONE = "\"rowCountExact\":\"1\"";
  private static final String REFUSED = "\"rowCountExact\":\"0\"";

  private static final Sample.Files FILES =
      new Sample(
              ID,
              "Google Spanner",
              "2026",
              Scheme.SINGLE_LEADER,
              2,
              List.of(),
              machine("a", Role.PRIMARY),
              machine("b", Role.VOTER),
              machine("c", Role.VOTER))
          .files();

  @TempDir private static Path folder;

  private static SpannerEmulator spanner;

  @BeforeAll
  static void setUp() throws IOException {
    spanner = SpannerEmulator.start(folder);
    spanner.schema(FILES.text(ID + "/schema.sql"));
    FILES
        .text(ID + "/tables.sh")
        .lines()
        .filter(line -> line.startsWith("  --sql='"))
        .forEach(line ->
            assertThat(spanner.run(line.substring(9, line.length() - 1), Map.of())).contains(DONE));
  }

  @AfterAll
  static void end() {
    if (spanner != null) {
      spanner.close();
    }
  }

  private static String run(String operation, String... values) {
    Map<String, String> named = new HashMap<>(Map.of("value", "{}"));
    for (int i = 0; i < values.length; i += 2) {
      named.put(values[i], values[i + 1]);
    }
    return spanner.run(FILES.statement(ID, operation), named).replace("\": ", "\":");
  }

  @Test
  void anAddressBelongsToOneCustomer() {
    assertThat(run("sign-up", "customer", "ada", "mail", "a@x", "balance", "7")).contains(DONE);
    assertThat(run("sign-up", "customer", "ada", "mail", "b@x", "balance", "7")).contains(REFUSED);
    assertThat(run("sign-up", "customer", "bob", "mail", "a@x", "balance", "7"))
        .contains("UNIQUE violation on index customers_one_account_per_address");
    assertThat(run("describe", "customer", "bob", "mail", "a@x", "balance", "0"))
        .contains("UNIQUE violation");

    assertThat(run("describe", "customer", "ada", "mail", "new@x", "balance", "7"))
        .as("the insertion finds the changed row")
        .contains(REFUSED);
    assertThat(run("describe", "customer", "bob", "mail", "a@x", "balance", "7")).contains(DONE);
    assertThat(FILES.text(ID + "/operations.md"))
        .contains("unique index `customers_one_account_per_address`");
  }

  @Test
  void invoicesAreNumberedWithoutGaps() {
    assertThat(run("issue", "id", "one")).contains(DONE);
    assertThat(run("issue", "id", "one")).contains("previously existing row");
    assertThat(run("issue", "id", "other")).contains(DONE);
    assertThat(spanner.run("SELECT \"number\" FROM \"invoices\" ORDER BY 1", Map.of()))
        .containsSubsequence("\"1\"", "\"2\"")
        .doesNotContain("\"3\"");
  }

  @Test
  void numbersStayWithinTheirBoundsAndStatesInOrder() {
    assertThat(run("stock-up", "article", "hat", "stock", "5")).contains(DONE);
    assertThat(run("reserve", "article", "hat", "amount", "4")).contains(DONE);
    assertThat(run("reserve", "article", "hat", "amount", "4")).contains(REFUSED);

    assertThat(run("place", "id", "one", "article", "cap")).contains("Foreign key");
    assertThat(run("place", "id", "one", "article", "hat")).contains(DONE);
    assertThat(run("advance", "id", "one", "state", "placed", "next_state", "paid")).contains(DONE);
    assertThat(run("advance", "id", "one", "state", "placed", "next_state", "paid"))
        .contains(REFUSED);
    assertThat(run("track", "id", "one")).contains("\"paid\"");
    assertThat(run("forget", "id", "one")).contains(DONE);
  }
}
