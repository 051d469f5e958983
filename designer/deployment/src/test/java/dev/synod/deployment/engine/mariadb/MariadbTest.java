package dev.synod.deployment.engine.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.Sample;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Cases;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import dev.synod.testing.Scaled;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema and the statements of a design, on a server with its settings. */
@RequiresTool({"mariadbd", "mariadb-install-db", "mariadb"})
@Essential
class MariadbTest {

  private static final String CLUB =
      """
      system: club
      regions: [eu-west-1]
      dataClasses:
        - id: members
          key: "club,name"
          ops:
            - {id: save, kind: write, rate: 10}
          invariants:
            - {id: one-mail, expr: unique(members.mail), type: unique, ops: [save]}
            - {id: one-phone, expr: unique(members.phone), type: unique, ops: [save]}
        - id: entries
          ops:
            - {id: enter, kind: insert, rate: 10}
            - {id: amend, kind: write, rate: 10}
          invariants:
            - {id: no-gaps, expr: sequence(entries.number), type: sequence, ops: [enter, amend]}
        # Their names, and those of their constraints, are the same but for case.
        - id: Entries
          ops:
            - {id: note, kind: write, rate: 10}
          invariants:
            - {id: no-gaps, expr: sequence(Entries.number), type: sequence, ops: [note]}
        - id: a-class-with-a-name-of-64-letters-which-is-the-longest-that-any-
          ops:
            - {id: write, kind: write, rate: 10}
          invariants:
            - {id: not-negative, expr: stock >= 0, type: lower-bound, ops: [write]}
            - {id: not-above-100, expr: stock <= 100, type: upper-bound, ops: [write]}
      """;

  private static final int CLIENTS = 8;

  @TempDir private static Path folder;

  private static MariadbServer server;

  @BeforeAll
  static void start() throws DocumentException {
    List<DataClass> data = new ArrayList<>(Sample.REQUIREMENTS.dataClasses());
    data.addAll(
        RequirementsReader.read(
                "requirements.yaml", CLUB.getBytes(StandardCharsets.UTF_8), name -> new byte[0])
            .dataClasses());
    Sample sample = Sample.oneServer("mariadb", "MariaDB", "11.8");
    server =
        new MariadbServer(
            folder,
            new Sample.Files(BuildFiles.of(sample.design(data), Sample.requirements(data))),
            "mariadb");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void theSchemaKeepsInvariants() throws SQLException {
    try (Connection connection = server.connect()) {
      Map<String, Object> hat = Map.of("article", "hat", "stock", 1, "amount", 1, "value", "{}");
      assertThat(server.run(connection, "stock-up", hat)).isEqualTo(1);
      assertThat(server.run(connection, "reserve", hat)).isEqualTo(1);
      assertThat(server.run(connection, "reserve", hat)).as("nothing is left").isZero();

      Map<String, String> order =
          Map.of(
              "id", "1", "article", "hat", "value", "{}", "state", "placed", "next_state", "paid");
      assertThat(server.run(connection, "place", order)).isEqualTo(1);
      assertThat(server.run(connection, "advance", order)).isEqualTo(1);
      assertThat(server.run(connection, "advance", order)).as("in another state").isZero();

      assertRefused(connection, "update inventory set stock = -1", "inventory_no-overselling");
      assertRefused(connection, "update orders set state = 'placed'", "orders_states-in-order");
      assertRefused(connection, "delete from inventory", "orders_of-an-article");
      assertRefused(
          connection,
          "insert into orders (id, article, value) values ('2', 'cap', '{}')",
          "orders_of-an-article");
    }
  }

  private static void assertRefused(Connection connection, String sql, String reason) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> connection.createStatement().execute(sql))
        .withMessageContaining(reason);
  }

  @Test
  void keysAreTheSameOnlyIfAllTheirLettersAre() throws SQLException {
    try (Connection connection = server.connect()) {
      for (String id : List.of("zoe", "Zoe", "zoé", "zoe ")) {
        server.run(connection, "note", Map.of("id", id, "value", "\"%s\"".formatted(id)));
      }
      assertThat(server.values("select value from `Entries_2` where value <> json_quote(id)"))
          .isEmpty();
    }
  }

  /** Each value names its key, so one that overwrites another is seen. */
  @Scaled
  @Test
  void concurrentClientsChangeNoValueButTheirOwnAndLeaveNoGaps() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<?>> clients = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        Random random = new Random(client);
        clients.add(
            threads.submit(() -> {
              try (Connection connection = server.connect()) {
                for (int i = 0; i < Cases.of(60, 200); i++) {
                  write(connection, random);
                }
              }
              return null;
            }));
      }
      for (Future<?> client : clients) {
        client.get();
      }
      assertThat(server.values("select count(*) from members")).doesNotContain("0");
      assertThat(
              server.values(
                  "select value from members where cast(value as int) <> concat(club, name)"))
          .isEmpty();
      assertThat(server.values("select count(*) from entries"))
          .isEqualTo(server.values("select max(number) from entries"));
    }
  }

  private static void write(Connection connection, Random random) throws SQLException {
    int club = random.nextInt(1, 4);
    int name = random.nextInt(10);
    Map<String, Object> values =
        Map.of(
            "club", club,
            "name", name,
            "mail", random.nextInt(12),
            "phone", random.nextInt(12),
            "id", random.nextInt(500),
            "value", "%d%d".formatted(club, name));
    connection.setAutoCommit(random.nextBoolean());
    for (String operation : List.of("save", "enter", "amend")) {
      try {
        server.run(connection, operation, values);
      } catch (SQLException refused) {
        connection.createStatement().execute("ROLLBACK");
        assertThat(refused.getErrorCode()).as(refused.getMessage()).isIn(1048, 1062, 1213);
      }
    }
    connection.setAutoCommit(true);
  }
}
