package dev.synod.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import dev.synod.junit.simulation.database.Servers;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.context.jdbc.SqlScriptsTestExecutionListener;
import org.springframework.test.context.junit.jupiter.SpringExtensionConfig;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/** The set-up and tear-down of a simulated test run on its clone. */
class SetUpTest {

  private static final String URL = Servers.postgres("set_up");
  private static final JdbcTemplate ORIGINAL = new JdbcTemplate(new DriverManagerDataSource(URL));

  private static List<String> names(JdbcTemplate database) {
    return database.queryForList("select name from item order by 1", String.class);
  }

  @Configuration(proxyBeanMethods = false)
  static class Shop {
    @Bean
    HikariDataSource pool() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl(URL);
      pool.setMaximumPoolSize(2);
      return pool;
    }

    @Bean
    JdbcTemplate database(DataSource pool) {
      JdbcTemplate database = new JdbcTemplate(pool);
      database.execute("create table if not exists migrated (n int)");
      return database;
    }
  }

  @SpringBootTest(
      classes = Shop.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {"logging.level.root=off", "spring.main.banner-mode=off"})
  abstract static class Destructive {
    @Autowired JdbcTemplate database;

    @BeforeEach
    void setUp() {
      assertThat(database.update("delete from item where name = 'original'")).isOne();
      database.update("insert into item values ('each')");
    }

    @AfterEach
    void tearDown() {
      database.execute("drop table migrated");
    }
  }

  @Simulated(seeds = 1)
  @Sql(
      statements = "insert into item values ('class')",
      executionPhase = Sql.ExecutionPhase.BEFORE_TEST_CLASS)
  @Sql(statements = "insert into item values ('script')")
  static class WholeClass extends Destructive {
    @BeforeAll
    static void setUpAll(@Autowired JdbcTemplate database) {
      database.update("insert into item values ('all')");
    }

    @AfterAll
    static void tearDownAll(@Autowired JdbcTemplate database) {
      assertThat(database.update("delete from item")).isEqualTo(3);
    }

    @Test
    void simulated(SimulatedRun run) {
      assertThat(names(database)).containsExactly("all", "class", "each", "script");
    }

    @Test
    void ordinary(@Autowired DataSource pool) {
      Simulation.seeds(1)
          .ignoring("org.springframework")
          .run(run -> assertThat(names(new JdbcTemplate(run.jdbc(pool)))).contains("each"));
    }

    @Nested
    @Sql(statements = "insert into item values ('inner')")
    class Inner {
      @Test
      void simulated(SimulatedRun run) {
        assertThat(names(database)).containsExactly("all", "class", "each", "inner");
      }
    }
  }

  @TestExecutionListeners({
    DependencyInjectionTestExecutionListener.class,
    SqlScriptsTestExecutionListener.class
  })
  static class OneMethodWithOwnListeners extends Destructive {
    @Test
    @Simulated(seeds = 1)
    @Sql(statements = "insert into item values ('script')")
    void simulated(SimulatedRun run) {
      assertThat(names(database)).containsExactly("each", "script");
    }
  }

  /** Creates and drops a table, as Hibernate's create-drop does. */
  record Schema(JdbcTemplate database) implements AutoCloseable {
    Schema {
      database.execute("create table generated (n int)");
    }

    @Override
    public void close() {
      database.execute("drop table generated");
    }
  }

  @Simulated(seeds = 1)
  @Import(Schema.class)
  static class NewContexts extends Destructive {
    @RepeatedTest(2)
    @DirtiesContext
    void simulated(SimulatedRun run) {
      assertThat(database.queryForList("select n from generated")).isEmpty();
    }
  }

  /** As before Spring 7, the enclosing instance has the beans of its own context. */
  @SpringExtensionConfig(useTestClassScopedExtensionContext = true)
  static class TwoContexts extends Destructive {
    @Nested
    @Simulated(seeds = 1)
    class Inner {
      @Test
      void simulated(SimulatedRun run) {}
    }
  }

  @BeforeAll
  static void createData() {
    ORIGINAL.execute(
        "create table item (name text primary key); insert into item values ('original')");
  }

  @AfterEach
  void theDatabaseHasOnlyBeenMigrated() {
    assertThat(names(ORIGINAL)).containsExactly("original");
    assertThat(ORIGINAL.queryForList("select n from migrated")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(classes = {WholeClass.class, OneMethodWithOwnListeners.class, NewContexts.class})
  void eachMethodSeesItsOwnSetUp(Class<?> tests) {
    Launch.allPass(tests);
  }

  @Test
  void aSetUpWithTheBeansOfAnotherContextIsRefused() {
    assertThat(Launch.failure(TwoContexts.Inner.class, "simulated"))
        .hasMessageContaining("another application context");
  }
}
