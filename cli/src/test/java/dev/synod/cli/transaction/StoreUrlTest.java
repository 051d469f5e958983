package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cli.Synod;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.testing.Large;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

class StoreUrlTest {

  @Test
  @Large
  void plainAndJdbcUrlsReachTheSameDatabase() throws Exception {
    PostgresDatabase database = PostgresServer.unforced().newDatabase();
    PostgresTaskSchema.create(StoreUrl.store(database.url(), Map.of()).dataSource());
    String plain =
        "postgres://postgres:s3@127.0.0.1:" + database.server().port() + "/" + database.name();

    Synod.Outcome listed = Synod.run("task", "list", "--format=json", "--store", plain);

    assertThat(listed.status()).as(listed.err()).isZero();
    assertThat(listed).isEqualTo(Synod.run("task", "list", "--json", "--store", database.url()));
    assertThat(Synod.run("task", "list", "--store", plain + "x").err())
        .contains("does not exist")
        .doesNotContain("s3");
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql://ann:s%2F3@localhost/shop, s/3",
    "postgresql://ann@localhost/shop, common",
    "host=localhost user=ann, common",
    "jdbc:postgresql://localhost/shop?user=ann&password=s+3, s 3",
    "jdbc:postgresql://localhost/shop?user=ann,"
  })
  void onlyAPlainUrlTakesItsPasswordFromTheEnvironment(String url, String password) {
    assertThat(
            (PGSimpleDataSource) StoreUrl.store(url, Map.of("PGPASSWORD", "common")).dataSource())
        .returns("ann", PGSimpleDataSource::getUser)
        .returns(password, PGSimpleDataSource::getPassword);
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql://ann:s3/x@localhost/shop, PGPASSWORD",
    "mysql://ann:s3?x@localhost/shop, MYSQL_PWD",
    "jdbc:postgresql://ann:s3@localhost:1/shop, Remove jdbc:",
    "jdbc:postgresql://localhost?password=s3, invalid URL",
    "jdbc:mariadb:localhost/shop?password=s3, invalid URL",
    "jdbc:mariadb://localhost:port/shop, Incorrect port",
    "s3, expected a postgresql://"
  })
  void anInvalidUrlIsExplainedWithoutItsPassword(String url, String advice) {
    assertThatThrownBy(() -> StoreUrl.store(url, Map.of()))
        .hasMessageStartingWith("--store: ")
        .hasMessageContaining(advice)
        .hasMessageNotContaining("s3");
  }
}
