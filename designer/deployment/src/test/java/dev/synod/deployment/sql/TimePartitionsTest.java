package dev.synod.deployment.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Large;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Time series on PostgreSQL, by the schema and the statements of the page. */
@Large
class TimePartitionsTest {

  private static final Sample.Files FILES =
      Sample.oneServer("postgresql", "PostgreSQL", "17")
          .files(
              """
              system: shop
              regions: [eu-west-1]
              dataClasses:
                - {id: Meter-readings, key: "meter,time", storageGb: 1 TB, reads: 1, writes: 1}
                - {id: positions, key: "car,seenAt", storageGb: 1 TB, writes: 1, expiresAfter: 30d}
                - {id: few, key: "car,created_at", storageGb: 1, writes: 1}
                - {id: seats, key: "row,seat", storageGb: 1 TB, writes: 1}
              """);

  private static PostgresDatabase server;

  @BeforeAll
  static void start() {
    server = PostgresServer.unforced().newDatabase();
    server.execute(FILES.text("postgresql/schema.sql"));
  }

  @Test
  void onlyLargeTablesWithATimeInTheirKeyHavePartitions() throws SQLException {
    assertThat(
            server.value(
                "select string_agg(relname, ' ' order by relname) from pg_class"
                    + " where relkind = 'p'"))
        .isEqualTo("Meter-readings positions");
    assertThat(FILES.text("postgresql/schema.sql"))
        .contains("\"created_at\" timestamptz NOT NULL,", "\"seat\" text NOT NULL,");
  }

  @Test
  void aValueWithoutAPartitionIsKeptAndMovesIntoItLater() throws SQLException {
    String save =
        FILES
            .statement("postgresql", "write")
            .replace(":meter", "'m'")
            .replace(":time", "'2020-02-29 23:59:59+00'")
            .replace(":value", "'{}'");
    String where = "select tableoid::regclass || ' ' || version from \"Meter-readings\"";

    server.execute(save);
    assertThat(server.value(where)).isEqualTo("\"Meter-readings_other\" 0");
    server.execute("CALL \"Meter-readings_partitions\"('2020-02-10')");
    server.execute(save);
    assertThat(server.value(where)).isEqualTo("\"Meter-readings_20200201\" 1");
  }

  @Test
  void expiredPartitionsAreDroppedUnlessOneOfTheirValuesWasWrittenLately() throws SQLException {
    server.execute(
        """
        insert into positions (car, "seenAt", value, written)
        select car, now() - seen * interval '1 day', '{}', now() - written * interval '1 day'
        from (values ('new', 29, 29), ('old', 35, 35), ('late', 40, 1), ('stray', 900, 31))
          as ages (car, seen, written)
        """);
    server.execute("CALL positions_partitions(now() - interval '50 days')");
    server.execute(
        FILES.text("postgresql/operations.md").replaceAll("(?s).*(CALL \"pos.*?;).*", "$1"));

    assertThat(server.value("select string_agg(car, ' ' order by car) from positions"))
        .isEqualTo("late new");
    // The last 30 days, today and 7 more; that of the late value, and the default one.
    assertThat(server.value("select count(*) from pg_partition_tree('positions') where isleaf"))
        .isIn("40", "39");
  }
}
