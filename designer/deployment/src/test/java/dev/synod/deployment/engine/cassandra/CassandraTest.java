package dev.synod.deployment.engine.cassandra;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.Clients;
import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Invariant;
import dev.synod.design.requirements.DataClass.InvariantType;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.OperationKind;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the files of a design accepts each statement at the level that the design names. */
@Order(2) // The longest classes start first.
@Essential
class CassandraTest {

  private static final Pattern LEVEL = Pattern.compile("consistency level (\\w+)");

  private static final String TOKENS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - {id: tokens, ops: [{id: grant, kind: write, rate: 1}], expiresAfter: 1h}
        - id: messages
          key: channel,time
          expiresAfter: 365d
          ops: [{id: send, kind: write, rate: 1}, {id: history, kind: read, rate: 1}]
        - id: posts
          key: room,id
          ops: [{id: post, kind: write, rate: 1}, {id: ofRoom, kind: read, key: room, rate: 1}]
      """;

  private static final List<String> MEMBERS = List.of("ada", "bob", "eve");

  @TempDir private Path folder;

  private static Sample sample(Machines... machines) {
    return new Sample(
        "cassandra",
        "Cassandra",
        "5.0",
        Scheme.LEADERLESS,
        machines.length / 2 + 1,
        List.of("look"),
        machines);
  }

  @Test
  void eachRegionHasAsManyCopiesAsTheDesignSays() {
    Sample.Files files =
        sample(
                Stream.of("eu-west-1", "us-east-1")
                    .flatMap(region ->
                        Stream.of("a", "b", "c")
                            .map(zone -> new Machines(region, zone, Role.VOTER, 1)))
                    .toArray(Machines[]::new))
            .files();

    assertThat(files.text("cassandra/schema.cql"))
        .contains("{'class': 'NetworkTopologyStrategy', 'eu-west-1': 3, 'us-east-1': 3}");
    assertThat(files.text("cassandra/cassandra.yaml"))
        .contains("seeds: \"cassandra-1,cassandra-2,cassandra-4,cassandra-5\"");
  }

  @Test
  @Large
  void theSeedsOfEachRegionAreInDifferentZones() {
    Sample.Files files =
        sample(
                Stream.of("eu-west-1", "us-east-1")
                    .flatMap(region ->
                        Stream.of("a", "b", "c")
                            .map(zone -> new Machines(region, zone, Role.VOTER, 2)))
                    .toArray(Machines[]::new))
            .files();

    assertThat(files.text("cassandra/cassandra.yaml"))
        .contains("seeds: \"cassandra-1,cassandra-3,cassandra-7,cassandra-9\"");
  }

  @Test
  @Integration
  void aNodeKeepsTheInvariantsByItsConditions() throws IOException, DocumentException {
    List<DataClass> data = new ArrayList<>(Sample.REQUIREMENTS.dataClasses());
    data.add(members());
    data.addAll(
        RequirementsReader.read(
                "tokens.yaml", TOKENS.getBytes(StandardCharsets.UTF_8), name -> new byte[0])
            .dataClasses());
    Sample.Files files =
        new Sample.Files(
            BuildFiles.of(
                sample(machine("a", Role.VOTER)).design(data), Sample.requirements(data)));
    try (CassandraNode node = new CassandraNode(folder, files);
        CqlSession session = node.connect()) {
      for (String statement : files.text("cassandra/schema.cql").split(";\n", -1)) {
        if (!statement.isBlank()) {
          session.execute(statement);
        }
      }
      Shop shop = new Shop(session, files);
      assertInvariantsHold(shop);
      assertExpires(shop, session);
      assertSpansOfTimeAreRead(shop);
      assertLookupsReadOnePartition(shop);
      assertCompactsByTime(session);
      Clients.run(4, client -> changeMembers(shop, new Random(client)));
      MEMBERS.forEach(member -> change(shop, "save", member, member + "@home"));
      assertAddressesHaveOneOwner(session);
    }
  }

  @Test
  @Large
  void onlyATimeSeriesThatCanOutgrowAPartitionGetsBucketAdvice() {
    Sample one = sample(machine("a", Role.VOTER));
    Sample.Files large = one.files(TOKENS);
    Sample.Files small = one.files(TOKENS.replace("365d", "1h"));

    assertThat(large.text("cassandra/operations.md"))
        .contains("| none, as in `schema.cql` | 273 | 316 |", "| day | 100,000 | 1 |")
        .contains("PRIMARY KEY ((\"channel\", \"bucket\"), \"time\")");
    assertThat(large.text("README.md")).contains("whether `messages` needs a time bucket");
    assertThat(small.text("cassandra/operations.md")).doesNotContain("bucket");
    assertThat(small.text("cassandra/schema.cql")).containsOnlyOnce("'MINUTES'");
  }

  @Test
  void aTimeSeriesWithDeletesKeepsTheDefaultCompaction() {
    String deleting = TOKENS.replace("kind: read", "kind: delete");

    assertThat(sample(machine("a", Role.VOTER)).files(deleting).text("cassandra/schema.cql"))
        .doesNotContain("compaction");
  }

  private static void assertCompactsByTime(CqlSession session) {
    String query =
        "SELECT compaction FROM system_schema.tables WHERE table_name = 'messages' ALLOW FILTERING";

    assertThat(session.execute(query).one().getMap(0, String.class, String.class))
        .containsEntry("compaction_window_unit", "DAYS")
        .containsEntry("compaction_window_size", "13");
  }

  private static void assertSpansOfTimeAreRead(Shop shop) {
    for (int second : List.of(30, 9, 10, 100)) {
      Instant time = Instant.ofEpochSecond(second);
      shop.run("send", Map.of("channel", "all", "time", time, "value", "" + second));
    }
    String scan =
        shop.files()
            .text("cassandra/operations.md")
            .replaceAll("(?s).*\n(SELECT [^;]*:until);.*", "$1");
    Map<String, Object> span =
        Map.of("channel", "all", "since", Instant.EPOCH, "until", Instant.ofEpochSecond(100));

    assertThat(shop.execute(SimpleStatement.newInstance(scan), span))
        .extracting(row -> row.getString("value"))
        .containsExactly("9", "10", "30");
  }

  private static void assertLookupsReadOnePartition(Shop shop) {
    for (String room : List.of("a", "b")) {
      shop.run("post", Map.of("room", room, "id", "1", "value", room + 1));
      shop.run("post", Map.of("room", room, "id", "2", "value", room + 2));
    }

    assertThat(shop.execute(shop.statements("ofRoom").getFirst(), Map.of("room", "b")))
        .extracting(row -> row.getString("value"))
        .containsExactly("b1", "b2");
  }

  private static void assertExpires(Shop shop, CqlSession session) {
    shop.run("grant", Map.of("id", "ada", "value", ""));

    String table =
        shop.files().statement("cassandra", "grant").replaceAll("(?s).*INSERT INTO (\\S+).*", "$1");
    assertThat(session.execute("SELECT TTL(value) FROM " + table).one().getInt(0))
        .isBetween(3_000, 3_600);
  }

  private static void assertInvariantsHold(Shop shop) {
    assertThat(shop.run("stock-up", Map.of("article", "hat", "stock", 1L, "value", ""))).isTrue();
    assertThat(shop.run("stock-up", Map.of("article", "hat", "stock", 9L, "value", "")))
        .as("there already")
        .isFalse();
    Map<String, Object> last = Map.of("article", "hat", "stock", 1L, "next_stock", 0L);
    assertThat(shop.run("reserve", last)).isTrue();
    assertThat(shop.run("reserve", last)).as("the second client").isFalse();
    assertThat(shop.run("place", Map.of("id", "1", "article", "hat", "value", ""))).isTrue();
    Map<String, Object> paid = Map.of("id", "1", "state", "placed", "next_state", "paid");
    assertThat(shop.run("advance", paid)).isTrue();
    assertThat(shop.run("advance", paid)).as("in another state").isFalse();
    assertThat(shop.run("forget", Map.of("id", "1"))).isTrue();
    shop.run("put", Map.of("id", "ada", "value", Map.of("hat", "1")));
    shop.run("put", Map.of("id", "ada", "value", Map.of("cap", "2")));
    assertThat(shop.read("show", "ada").getMap("value", String.class, String.class))
        .as("what two devices have added")
        .containsOnlyKeys("hat", "cap");
    shop.run("look", Map.of("article", "hat"));
    shop.run("track", Map.of("id", "1"));
  }

  // ---- a table for unique addresses

  private static DataClass members() {
    return Sample.dataClass(
        "members",
        null,
        List.of(
            Operation.of("find", OperationKind.READ),
            Operation.of("join", OperationKind.INSERT),
            Operation.of("save", OperationKind.WRITE),
            Operation.of("move", OperationKind.RMW),
            Operation.of("leave", OperationKind.DELETE)),
        List.of(
            new Invariant(
                "one-each",
                "unique(members.mail)",
                InvariantType.UNIQUE,
                List.of("join", "save", "move"),
                null)));
  }

  /** Calls operations as the page says. */
  private static void changeMembers(Shop shop, Random random) {
    for (int call = 0; call < 40; call++) {
      String operation = List.of("join", "save", "move", "leave").get(random.nextInt(4));
      change(shop, operation, MEMBERS.get(random.nextInt(3)), "m" + random.nextInt(4));
    }
  }

  private static void change(Shop shop, String operation, String member, String next) {
    Row found = shop.read("find", member);
    Map<String, Object> values = new HashMap<>(Map.of("id", member, "value", ""));
    values.put("next_mail", next);
    values.put("mail", found == null ? null : found.getString("mail"));
    List<SimpleStatement> statements = shop.statements(operation);
    if (operation.equals("join")) {
      values.put("mail", next);
    } else if (found == null) {
      // Nobody has an address that could be given back.
      statements = statements.subList(0, operation.equals("save") ? 2 : 0);
    }
    if (shop.apply(statements, values) == 1 && !operation.equals("leave")) {
      SimpleStatement giveBack = shop.statements("leave").getLast();
      shop.apply(List.of(giveBack), Map.of("id", member, "mail", next));
    }
  }

  private static void assertAddressesHaveOneOwner(CqlSession session) {
    assertThat(session.execute("select mail, id from shop.members").all())
        .extracting(Row::getFormattedContents)
        .containsExactlyInAnyOrderElementsOf(
            session.execute("select mail, id from shop.members_one_each").all().stream()
                .map(Row::getFormattedContents)
                .toList())
        .isNotEmpty();
  }

  /** Runs operations as their page says. */
  private record Shop(CqlSession session, Sample.Files files) {

    List<SimpleStatement> statements(String operation) {
      String text = files.statement("cassandra", operation);
      Matcher level = LEVEL.matcher(text);
      assertThat(level.find()).isTrue();
      return Stream.of(text.split(";\n?", -1))
          .filter(cql -> !cql.isBlank())
          .map(cql ->
              SimpleStatement.newInstance(cql)
                  .setConsistencyLevel(DefaultConsistencyLevel.valueOf(level.group(1))))
          .toList();
    }

    /** Whether all was applied. */
    boolean run(String operation, Map<String, Object> values) {
      List<SimpleStatement> statements = statements(operation);
      return apply(statements, values) == statements.size();
    }

    /** How many statements were applied before one was not. */
    int apply(List<SimpleStatement> statements, Map<String, Object> values) {
      int applied = 0;
      while (applied < statements.size() && execute(statements.get(applied), values).wasApplied()) {
        applied++;
      }
      return applied;
    }

    Row read(String operation, String key) {
      return execute(statements(operation).getFirst(), Map.of("id", key)).one();
    }

    private ResultSet execute(SimpleStatement statement, Map<String, Object> values) {
      Map<String, Object> named = new TreeMap<>(values);
      named.keySet().removeIf(name -> !statement.getQuery().matches("(?s).*:" + name + "\\b.*"));
      return session.execute(statement.setNamedValues(named));
    }
  }
}
