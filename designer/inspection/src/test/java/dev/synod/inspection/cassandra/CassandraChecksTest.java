package dev.synod.inspection.cassandra;

import static dev.synod.inspection.server.Finding.Outcome.FOUND;
import static dev.synod.inspection.server.Finding.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Row;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks on given responses; {@code CassandraTest} reads a real cluster. */
class CassandraChecksTest {

  private static final Keyspace SAFE = keyspace(true, 3, 3);

  /** Nodes a and b, of which those in {@code up} respond, each with the same settings. */
  private static final class GivenNodes implements Nodes {
    private final Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                "commitlog_sync", "batch",
                "authenticator", "PasswordAuthenticator",
                "write_consistency_levels_disallowed", "[ANY, ONE, LOCAL_ONE]"));
    private List<String> up = names();
    private Keyspace data = SAFE;
    private Keyspace logins = SAFE;
    private long mebibytes = 1;
    private int missed;

    @Override
    public List<String> names() {
      return List.of("a", "b");
    }

    @Override
    public Keyspace keyspace(String name) {
      return logins;
    }

    @Override
    public Map<String, List<Row>> askEach(String query, Object... values) {
      missed += names().size() - up.size();
      String value = values.length == 0 ? "" : settings.getOrDefault(values[0].toString(), "");
      Row row = new Row(Map.of("value", value, "table_name", "carts", "mebibytes", mebibytes));
      return up.stream().collect(Collectors.toMap(name -> name, name -> List.of(row)));
    }

    @Override
    public int missedAnswers() {
      return missed;
    }
  }

  private static Keyspace keyspace(boolean durable, int factor, int racks) {
    return new Keyspace(false, durable, List.of(new Keyspace.Place("west", factor, 3, racks, 0)));
  }

  private static void assertTurns(
      Check<CassandraChecks> check, Outcome outcome, Consumer<GivenNodes> change) {
    GivenNodes nodes = new GivenNodes();
    assertThat(check.ask(new CassandraChecks(nodes, "shop", nodes.data)).outcome())
        .as(check.cause())
        .isEqualTo(Outcome.NONE);
    change.accept(nodes);
    assertThat(check.ask(new CassandraChecks(nodes, "shop", nodes.data)).outcome())
        .as(check.cause())
        .isEqualTo(outcome);
  }

  @Test
  void eachCauseIsFoundOnlyWhereItExists() {
    assertTurns(CassandraChecks.ONE_COPY, FOUND, nodes -> nodes.data = keyspace(true, 1, 3));
    assertTurns(CassandraChecks.NO_QUORUM, FOUND, nodes -> nodes.data = keyspace(true, 2, 3));
    assertTurns(CassandraChecks.ONE_RACK, FOUND, nodes -> nodes.data = keyspace(true, 3, 2));
    assertTurns(CassandraChecks.NO_LOG, FOUND, nodes -> nodes.data = keyspace(false, 3, 3));
    assertTurns(CassandraChecks.LOGINS, FOUND, nodes -> nodes.logins = keyspace(true, 1, 3));
    assertTurns(CassandraChecks.DOWN, FOUND, nodes -> nodes.up = List.of("a"));
    assertTurns(CassandraChecks.LARGE, FOUND, nodes -> nodes.mebibytes = 101);
    assertTurns(
        CassandraChecks.PERIODIC, FOUND, nodes -> nodes.settings.put("commitlog_sync", "periodic"));
  }

  @Test
  void weakLevelsThatAreAllowedAndNodesThatAreDownLeaveTheOutcomeUnknown() {
    assertTurns(
        CassandraChecks.LEVEL,
        UNKNOWN,
        nodes -> nodes.settings.put("write_consistency_levels_disallowed", "[ANY, ONE]"));
    assertTurns(CassandraChecks.PERIODIC, UNKNOWN, nodes -> nodes.up = List.of("a"));
  }

  @ParameterizedTest
  @CsvSource({"3, 3, 0, NONE", "3, 3, 1, FOUND", "3, 2, 0, FOUND", "5, 5, 1, NONE"})
  void aNodeThatIsDownDoesNotCountTowardAQuorum(int factor, int nodes, int down, Outcome outcome) {
    Keyspace keyspace =
        new Keyspace(false, true, List.of(new Keyspace.Place("west", factor, nodes, 3, down)));

    assertThat(CassandraChecks.quorum(keyspace).outcome()).isEqualTo(outcome);
  }

  @Test
  void acknowledgmentsAreKnownOnlyIfWeakLevelsAreRejected() {
    GivenNodes nodes = new GivenNodes();
    CassandraChecks checks = new CassandraChecks(nodes, "shop", SAFE);
    assertThat(checks.redundancy()).isEqualTo(new Redundancy(3, 2, 2));
    nodes.settings.clear();
    assertThat(checks.redundancy()).isEqualTo(new Redundancy(3, null, 2));
  }
}
