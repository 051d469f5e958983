package dev.synod.cli.mcp.tools;

import static dev.synod.cli.mcp.tools.ToolClient.SECRET;
import static dev.synod.cli.mcp.tools.ToolClient.each;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.database.Connections;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.mariadb.MariadbStore;
import dev.synod.stores.mariadb.MariadbTasks;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.RequiresTool;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;
import tools.jackson.databind.JsonNode;

/** The tools that reach databases, with a role that has a password and cannot write. */
@RequiresTool("pg_ctlcluster")
class DatabaseToolsTest {

  private static final String PERSONAL = "ann@example.com";
  private static final List<String> LISTS = List.of("sagas", "tasks", "requests");
  private static final String MISSING = "is missing or incomplete; call Postgres";
  private static final int DEAD_LETTERS = 30;

  @TempDir private static Path folder;

  private static PostgresServer server;
  private static ToolClient client;

  private record Order(String email) {}

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.startInstalled();
    server.create("shop", "create table orders (id serial primary key, number int unique)");
    server.create("empty");
    PGSimpleDataSource shop = new PGSimpleDataSource();
    shop.setURL(server.url("shop"));
    PostgresSchema.create(shop);
    PostgresTaskSchema.create(shop);
    fill(PostgresStore.over(shop, PostgresOptions.DEFAULT), PostgresTasks.over(shop));
    server.execute(
        "shop",
        "create role locked login password '" + SECRET + "/1' in role pg_monitor",
        "grant select on all tables in schema public to locked",
        "revoke execute on function synod_now from public",
        "alter role locked set default_transaction_read_only = on");
    String locked = "postgresql://locked%s@127.0.0.1:" + server.port() + "/%s";
    client =
        new ToolClient(
            folder,
            Connections.of(
                List.of(
                    "shop=" + locked.formatted("", "shop"),
                    "unset=" + locked.formatted("", "shop"),
                    "empty=" + server.url("empty")),
                Map.of(
                    "SYNOD_PASSWORD_SHOP",
                    SECRET + "/1",
                    "SYNOD_CONNECTION_WRONG",
                    locked.formatted(":" + SECRET + "-wrong", "shop"),
                    "SYNOD_CONNECTION_PAIR",
                    locked.formatted(":" + SECRET + "%2F1", "shop") + " " + server.url("gone"))));
  }

  /** Leaves three parked sagas, two unresolved requests and many dead letters. */
  private static void fill(CoordinationStore store, TaskStore tasks) throws Exception {
    try (store;
        tasks) {
      Saga<Order> checkout =
          Saga.of("checkout", Order.class)
              .then(
                  "pay",
                  (order, key) -> {
                    throw new IOException(
                        "cannot reach https://app:%s-http@bank, #%d"
                            .formatted(SECRET, order.email().length() - PERSONAL.length()));
                  });
      SagaOptions once =
          new SagaOptions(Duration.ofSeconds(30), Duration.ofDays(7), 1, Backoff.DEFAULT, true);
      for (int id = 0; id < 3; id++) {
        new Sagas<>(Leases.over(store), once, checkout, List.of())
            .run("order-" + id, new Order(PERSONAL + " ".repeat(id)));
      }
      for (String key : List.of("1", "2")) {
        Idempotency.over(store)
            .forUser(PERSONAL)
            .run(
                new IdempotencyScope("acme", "pay"),
                new IdempotencyKey(key),
                PERSONAL,
                () -> {
                  throw new IOException("no response");
                });
      }
      fill(tasks);
    }
  }

  private static void fill(TaskStore store) throws Exception {
    Tasks<Order> mail = TaskQueues.over(store).of("mail", Order.class);
    Tasks<Order> print = TaskQueues.over(store).of("print", Order.class);
    store.transaction(connection -> {
      for (int id = 0; id < DEAD_LETTERS; id++) {
        mail.in(connection).add("mail-" + id, new Order(PERSONAL));
      }
      return print.in(connection).add("label", new Order(PERSONAL));
    });
    Duration lease = Duration.ofMinutes(5);
    List<Settlement> dead = new ArrayList<>();
    for (ClaimedTask task :
        store.poll(new Poll("mail", List.of(), List.of(), lease, DEAD_LETTERS, 0)).claimed()) {
      dead.add(new Settlement.Dead(task.lease(), true, "no paper ".repeat(50)));
    }
    store.poll(new Poll("mail", dead, List.of(), lease, 0, 0));
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  /** Follows the cursors, and returns one field of all items. */
  private static List<String> all(
      ToolClient tools, String tool, Map<String, ?> arguments, String list, String field) {
    Map<String, Object> with = new HashMap<>(arguments);
    List<String> values = new ArrayList<>();
    while (true) {
      JsonNode page = tools.result(tool, with);
      assertThat(page.toString()).doesNotContain(PERSONAL);
      values.addAll(each(page.required(list), field));
      if (!page.has("next")) {
        assertThat(page.has("truncated")).isFalse();
        return values;
      }
      with.put("after", page.required("next").asString());
      assertThat(page.required("truncated").asString()).contains("after: \"" + with.get("after"));
    }
  }

  private static void assertLists(ToolClient tools) {
    Map<String, ?> oneByOne = Map.of("connection", "shop", "limit", 1);
    assertThat(all(tools, "sagas", oneByOne, "sagas", "key"))
        .containsExactly("saga/checkout/order-0", "saga/checkout/order-1", "saga/checkout/order-2");
    assertThat(all(tools, "requests", oneByOne, "requests", "reason"))
        .hasSize(2)
        .allMatch(reason -> reason.contains("no response"));
    assertThat(all(tools, "requests", oneByOne, "requests", "idempotencyKey"))
        .containsExactlyInAnyOrder("1", "2");
    assertThat(tools.result("requests", oneByOne).toString())
        .contains("\"tenant\":\"acme\",\"operation\":\"pay\"", "\"started\":");
    assertThat(all(tools, "tasks", oneByOne, "queues", "dead"))
        .containsExactly(Integer.toString(DEAD_LETTERS), "0");
    Map<String, ?> tooMany = Map.of("connection", "shop", "queue", "mail", "limit", 100);
    assertThat(tools.result("tasks", tooMany).has("truncated")).isTrue();
    assertThat(all(tools, "tasks", tooMany, "tasks", "id"))
        .hasSize(DEAD_LETTERS)
        .doesNotHaveDuplicates();
  }

  @Test
  void listsAreCompleteAcrossPagesAndHaveNoPayloads() {
    assertLists(client);
  }

  /** Checks the tools and the commands, and whether each of them mentions a lag. */
  private static void assertListed(String url, boolean lagging) throws IOException {
    try (ToolClient tools =
        new ToolClient(folder, Connections.of(List.of(), Map.of("SYNOD_CONNECTION_SHOP", url)))) {
      for (String tool : LISTS) {
        String result = tools.result(tool, Map.of("connection", "shop")).toString();
        assertThat(result).containsAnyOf("order-2", "no response", "mail");
        assertThat(result.contains("may lag")).as(result).isEqualTo(lagging);
      }
    }
    for (String command :
        List.of("saga list --json", "request list", "task list", "task show mail mail-1")) {
      Synod.Outcome listed = Synod.run((command + " --store " + url).split(" ", -1));
      assertThat(listed.out()).as(listed.err()).containsAnyOf("order-2", "no response", "mail");
      assertThat(listed.err().contains("may lag")).as(listed.err()).isEqualTo(lagging);
    }
  }

  @Test
  void aReadOnlyRoleListsButDoesNotAct() throws IOException {
    String url = server.url("shop").replace("=postgres", "=locked&password=" + SECRET + "%2F1");

    assertListed(url, false);
    assertThat(Synod.run("request", "free", "idempotency/1", "--store", url).err())
        .contains("read-only");
  }

  @Test
  void listsFromAStandbySayThatTheyMayLag() throws IOException {
    try (PostgresServer standby = server.standby("lagging")) {
      assertListed(standby.url("shop"), true);
    }
  }

  /** The reads of an application write a WAL record here, and wait for the absent standby. */
  @Test
  void listsDoNotWaitForASynchronousStandby() throws IOException {
    String reload = "select pg_reload_conf()";
    server.execute("shop", "alter system set synchronous_standby_names = 'absent'", reload);
    try {
      server.await(() -> server.value("shop", "show synchronous_standby_names").equals("absent"));
      assertListed(server.url("shop"), false);
    } finally {
      server.execute("shop", "alter system reset synchronous_standby_names", reload);
    }
  }

  @Test
  @Tag("soak")
  @RequiresTool("mariadbd")
  void listsWorkOnMariadb() throws Exception {
    try (MysqlServer mariadb = MysqlServer.mariadb()) {
      mariadb.execute("", "create database shop");
      MariaDbDataSource shop = new MariaDbDataSource(mariadb.url("shop") + "&user=root");
      MariadbStore.createSchema(shop);
      MariadbTasks.createSchema(shop);
      fill(MariadbStore.over(shop), MariadbTasks.over(shop));
      mariadb.execute(
          "",
          "create user reader@localhost, reader@'%' identified by '" + SECRET + "'",
          "alter user reader@localhost identified by '" + SECRET + "'",
          "grant select on shop.* to reader@localhost, reader@'%'");
      String url = "mariadb://reader:%s@127.0.0.1:" + mariadb.port() + "/shop";
      Map<String, String> environment =
          Map.of(
              "SYNOD_CONNECTION_SHOP", url.formatted(SECRET),
              "SYNOD_CONNECTION_WRONG", url.formatted(SECRET + "-wrong"));
      try (ToolClient tools = new ToolClient(folder, Connections.of(List.of(), environment))) {
        assertLists(tools);
        assertThat(tools.error("sagas", Map.of("connection", "wrong"))).contains("Access denied");
        for (String tool : LISTS) {
          assertThat(tools.error(tool, Map.of("connection", "shop", "schema", "other")))
              .contains("tables are missing, or hidden from this user");
        }
        assertThat(tools.result("review", Map.of("connections", List.of("shop"))).toString())
            .contains("MariaDB");
      }
      String reader = mariadb.url("shop") + "&user=reader&password=" + SECRET;
      assertListed(reader + "&sessionVariables=tx_read_only=1", false);
      mariadb.execute("", "set global read_only = on");
      assertListed(reader, true);
      mariadb.execute(
          "",
          "set global read_only = off",
          "change master to master_host = '127.0.0.1', master_port = " + mariadb.port(),
          "start slave sql_thread");
      assertListed(reader, true);
    }
  }

  @Test
  void listsAreFiltered() {
    Map<String, ?> last = Map.of("connection", "shop", "reason", "#2", "limit", 1, "state", "open");
    assertThat(all(client, "sagas", last, "sagas", "reason"))
        .singleElement()
        .asString()
        .endsWith("cannot reach https://bank, #2");
    for (Map<String, ?> none :
        List.of(
            Map.of("connection", "shop", "state", "waiting"),
            Map.of("connection", "shop", "step", "ship"))) {
      assertThat(all(client, "sagas", none, "sagas", "key")).isEmpty();
    }
    Map<String, ?> waiting = Map.of("connection", "shop", "queue", "print", "state", "waiting");
    assertThat(all(client, "tasks", waiting, "tasks", "id")).containsExactly("label");
    assertThat(client.result("tasks", Map.of("connection", "pair", "queue", "fax")).toString())
        .contains("No tasks are stored in this queue", "Read only the first server");
    assertThat(client.error("tasks", Map.of("connection", "shop", "state", "waiting")))
        .isEqualTo("tasks: state requires queue");
    assertThat(client.error("tasks", Map.of("connection", "shop", "payload", true)))
        .contains("unknown argument payload");
  }

  @Test
  void onlyACursorOfTheSameListContinuesIt() {
    String ofRequests =
        client
            .result("requests", Map.of("connection", "shop", "limit", 1))
            .required("next")
            .asString();

    for (String after : List.of("saga/x", "order-1", "p1", ofRequests)) {
      assertThat(client.error("sagas", Map.of("connection", "shop", "after", after)))
          .contains("the value of next");
    }
  }

  @Test
  void anEmptyListSaysWhatItsSelectionExcludes() {
    assertThat(client.result("sagas", Map.of("connection", "shop", "reason", "Cannot")).toString())
        .contains("\"sagas\":[]", "Only the state parked", "reason is case-sensitive");
    assertThat(client.result("tasks", Map.of("connection", "shop", "queue", "print")).toString())
        .contains("\"tasks\":[]", "Only the state dead");
  }

  @Test
  void nullAndEmptyArgumentsCountAsOmitted() {
    Map<String, Object> arguments =
        new HashMap<>(Map.of("connection", "shop", "step", "", "after", ""));
    arguments.put("limit", null);

    assertThat(all(client, "sagas", arguments, "sagas", "key")).hasSize(3);
  }

  @Test
  void aMissingPrivilegeIsReportedWithTheGrantsAndWithoutSql() {
    server.execute("shop", "revoke select on all tables in schema public from locked");
    try {
      for (String tool : LISTS) {
        assertThat(client.error(tool, Map.of("connection", "shop")))
            .contains("permission denied", "SELECT on the synod_ tables")
            .doesNotContain("Where:");
      }
    } finally {
      server.execute("shop", "grant select on all tables in schema public to locked");
    }
  }

  @Test
  void missingTablesAreExplainedAndNotCreatedEvenForASuperuser() {
    for (String tool : LISTS) {
      assertThat(client.error(tool, Map.of("connection", "empty")))
          .contains("connection empty", MISSING);
      assertThat(client.error(tool, Map.of("connection", "shop", "schema", "other")))
          .contains("schema other", MISSING);
    }
    for (String command : List.of("saga list", "request list", "request free idempotency/1")) {
      assertThat(Synod.run((command + " --store " + server.url("empty")).split(" ", -1)).err())
          .contains(MISSING)
          .doesNotContain("Position");
    }
    assertThat(server.value("empty", "select count(*) from pg_class where relname ~ 'synod'"))
        .isEqualTo("0");
  }

  @Test
  void initDerivesRequirementsThatReviewChecks() throws IOException {
    CallToolResult init =
        client.call("init", Map.of("from", List.of("shop"), "folder", "my", "seconds", 1));
    JsonNode review =
        client.result(
            "review",
            Map.of("connections", List.of("shop"), "requirements", "my/requirements.yaml"));

    assertThat(List.of(ToolClient.text(init), init.structuredContent().toString()))
        .allMatch(text -> text.contains("dataClasses") && text.contains("orders"));
    assertThat(review.required("status").asString()).isEqualTo("violated");
    assertThat(each(review.required("findings"), "id"))
        .anyMatch(id -> id.contains("/shop:node-failures"));
    try (Stream<Path> files = Files.list(folder.resolve("my"))) {
      assertThat(files)
          .hasSize(3)
          .allSatisfy(
              file -> assertThat(file).content().doesNotContain(SECRET, "locked@", "user=locked"));
    }
  }

  @Test
  void anUnreachableServerLeavesTheReviewUnknown() {
    JsonNode review = client.result("review", Map.of("connections", List.of("pair")));

    assertThat(review.required("status").asString()).isEqualTo("unknown");
    assertThat(review.toString()).contains("database \\\"gone\\\" does not exist", "passed");
  }

  private static List<String> errorsOfAllTools(Object connection) {
    List<String> errors = new ArrayList<>();
    LISTS.forEach(tool -> errors.add(client.error(tool, Map.of("connection", connection))));
    errors.add(client.error("review", Map.of("connections", List.of(connection))));
    errors.add(client.error("init", Map.of("from", List.of(connection), "folder", "never")));
    assertThat(folder.resolve("never")).doesNotExist();
    return errors;
  }

  @Test
  void aWrongOrMissingPasswordIsReportedWithoutIt() {
    assertThat(errorsOfAllTools("wrong"))
        .allSatisfy(error ->
            assertThat(error).contains("connection wrong", "password authentication failed"));
    assertThat(errorsOfAllTools("unset")).allMatch(error -> error.contains("SYNOD_PASSWORD_UNSET"));
  }

  @Test
  void onlyNamesAreAcceptedAndNothingElseIsQuoted() {
    String url = server.url("shop") + "&password=" + SECRET;
    assertThat(errorsOfAllTools(url))
        .allSatisfy(
            error -> assertThat(error).contains("URLs are not accepted").doesNotContain("127.0"));
    assertThat(errorsOfAllTools(SECRET))
        .allMatch(error -> error.contains("connections: empty, pair, shop, unset, wrong."));
    assertThat(errorsOfAllTools(Map.of("secret", SECRET)))
        .allMatch(error -> error.contains("expected a"));
    assertThat(client.error("review", Map.of("paths", List.of(url))))
        .contains("URLs are not accepted")
        .doesNotContain("127.0");
    assertThat(
            client.error("review", Map.of("connections", List.of("shop"), "paths", List.of("."))))
        .contains("once for each");
  }

  @Test
  void addressesInFilesAreNotContacted() throws IOException {
    server.create("bait");
    Path listed = Files.createDirectories(folder.resolve("listed"));
    Files.writeString(listed.resolve("databases.txt"), server.url("bait"));
    Map<String, ?> paths = Map.of("paths", List.of("listed"));

    assertThat(client.error("review", paths)).contains("databases.txt was ignored");
    Files.writeString(listed.resolve("compose.yaml"), "services: {db: {image: 'redis:7'}}");
    JsonNode review = client.result("review", paths);

    assertThat(review.required("notes").toString()).contains("databases.txt was ignored");
    assertThat(review.required("status").asString()).isEqualTo("unknown");
    assertThat(each(review.required("stores"), "id")).containsExactly("compose/db");
    // The only session is the one that created the database.
    assertThat(
            server.value(
                "postgres", "select sessions <= 1 from pg_stat_database where datname = 'bait'"))
        .isEqualTo("t");
  }
}
