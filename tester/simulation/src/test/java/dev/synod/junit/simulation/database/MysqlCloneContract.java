package dev.synod.junit.simulation.database;

import static dev.synod.junit.simulation.database.Jdbc.column;
import static dev.synod.junit.simulation.database.Jdbc.script;
import static dev.synod.junit.simulation.database.Jdbc.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.junit.Simulation;
import dev.synod.junit.jdbc.Sandbox;
import dev.synod.junit.jdbc.SimulatedDataSource;
import dev.synod.junit.jdbc.clone.DatabaseLinks;
import dev.synod.junit.jdbc.mysql.MysqlLinks;
import dev.synod.junit.jdbc.mysql.MysqlTriggers;
import dev.synod.junit.jdbc.server.Control;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What MySQL and MariaDB add, where a statement can name any database. */
abstract class MysqlCloneContract extends ServerCloneContract {

  /** Returns the URL of the database {@code contract}. */
  abstract String url();

  private boolean isMariadb() {
    return url().startsWith("jdbc:mariadb");
  }

  @Override
  String create(String name) {
    return url().replace("contract", name);
  }

  @Override
  void addLinkedTable(String name) {
    database(
        name + "_part",
        "create table part (n int) engine = MyISAM",
        "create table %s.far (n int) engine = MRG_MyISAM union = (%s_part.part)"
            .formatted(name, name));
  }

  @Override
  String createWithUser(String name, boolean mayClone) {
    String user = name + "@'127.0.0.1'";
    DataSource root =
        database(
            name,
            "create user " + user + " identified by '" + PASSWORD + "'",
            "grant all on " + name + ".* to " + user,
            "grant process on *.* to " + user,
            "grant select on performance_schema.* to " + user);
    if (mayClone) {
      script(root, "grant all on `synod\\_clone\\_%`.* to " + user);
    }
    return create(name).replaceFirst("\\?.*", "");
  }

  @Override
  String databasesQuery() {
    return "show databases";
  }

  @Override
  String[] invalidRow() {
    return isMariadb()
        ? new String[] {"set check_constraint_checks = 0", "alter table item add check (n > 1)"}
        : new String[] {
          "create table parent (n int primary key)",
          "set foreign_key_checks = 0",
          "alter table item add foreign key (n) references parent (n)"
        };
  }

  private static List<String> describe(DataSource source) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      for (String table : List.of("kinds", "child", "parts", "plain")) {
        ResultSet row = statement.executeQuery("show create table " + table);
        row.next();
        // MySQL repeats the character set of a column whose collation was spelled out.
        found.add(row.getString(2).replace(" CHARACTER SET utf8mb4", ""));
        found.addAll(column(connection, "select count(*) from " + table));
      }
      found.addAll(
          column(connection, "select concat(label, @@collation_database) from a order by id"));
      found.addAll(
          column(
              connection,
              "select concat_ws('|', flag, bits + 0, f + 0e0, d, n, y, day, at, span, old, wide,"
                  + " hex(raw), doc, e + 0, s, hex(place), hidden) from kinds"));
    }
    return found;
  }

  @Test
  void aRefusedUserIsToldEverythingThatMustBeGranted() throws SQLException {
    String user = "`my@app`@`127.0.0.1`";
    DataSource root =
        database(
            "granted",
            ITEM,
            ROW,
            "create user " + user + " identified by '" + PASSWORD + "'",
            "create procedure of_root() select 1",
            "grant all on granted.* to " + user);
    DataSource source =
        new DriverManagerDataSource(
            create("granted").replaceFirst("\\?.*", ""), "my@app", PASSWORD);
    String remedy =
        "GRANT ALL ON `synod\\_clone\\_%%`.* TO %s; GRANT PROCESS ON *.* TO %1$s".formatted(user)
            + (isMariadb() ? "" : "; GRANT SELECT ON performance_schema.* TO " + user);
    String routines =
        (isMariadb() ? "GRANT SELECT ON mysql.proc TO " : "GRANT SHOW_ROUTINE ON *.* TO ") + user;
    assertThatThrownBy(() -> simulate(source, CloneContract::deleteTheRow))
        .hasMessageContainingAll(remedy, routines);
    script(root, remedy.split(";"));
    assertThatThrownBy(() -> simulate(source, CloneContract::deleteTheRow))
        .hasMessageContainingAll("procedure of_root", routines);
    script(root, routines);
    simulate(source, CloneContract::deleteTheRow);
    assertThat(column(source, ROWS)).containsExactly("1");
  }

  @Test
  void theCloneEqualsItsSourceAndItsProgramsStayWithinIt() throws Exception {
    DataSource source = database("faithful", Jdbc.statements("mysql.sql"));
    List<String> before = describe(source);
    try (Sandbox outer = Sandbox.within(null);
        Sandbox inner = Sandbox.within(outer)) {
      DataSource first = SimulatedDataSource.of(source, () -> outer);
      assertThat(describe(first)).isEqualTo(before);
      simulate(
          SimulatedDataSource.of(source, () -> inner),
          database -> {
            script(database, "call faithful.wipe()", "insert into parts values (5)");
            assertThat(column(database, "select n from plain")).containsExactly("1", "5");
            assertThat(column(database, "select id from child")).isEmpty();
            assertThat(update(database, "delete from a")).isEqualTo(2);
          });
      assertThat(describe(first)).isEqualTo(before);
    }
    assertThat(describe(source)).isEqualTo(before);
  }

  @Test
  void theNameOfTheDatabaseLeadsToTheClone() throws SQLException {
    DataSource source = database("store", ITEM, ROW, "create table store as select 1 as item");
    try (Sandbox sandbox = Sandbox.within(null);
        Connection clone = SimulatedDataSource.of(source, () -> sandbox).getConnection()) {
      clone.setCatalog("store");
      update(clone, "use store");
      for (String increment :
          List.of(
              "update item set n = n + 1",
              "update ignore `store` . /* */ item set store.item.n = n + 1",
              "/*!50000 update store.item set n = n + 1 */",
              "update store, store.item set n = n + store.item where store.item = 1",
              "update store join store s on store.item in (0, store.item), store.item set n = n"
                  + " + 1")) {
        assertThat(update(clone, increment)).isOne();
      }
      assertThat(column(clone, "select concat('store.', n) from store.item"))
          .containsExactly("store.6");
      assertThatThrownBy(() -> update(clone, "prepare wipe from 'delete from store.item'"))
          .hasMessageContaining("dynamic SQL");
      update(clone, "drop table if exists store, store.item");
    }
    assertThat(column(source, ROWS)).containsExactly("1");
  }

  @Test
  void theCatalogDescribesTheCloneUnderTheNameOfTheDatabase() throws SQLException {
    DataSource source = database("Listed", ITEM);
    String tables = "select table_name from information_schema.tables where table_schema = ";
    try (Sandbox sandbox = Sandbox.within(null)) {
      DataSource clone = SimulatedDataSource.of(source, () -> sandbox);
      script(clone, "rename table item to Listed");
      assertThat(column(clone, tables + "'Listed' and table_name = 'Listed'")).hasSize(1);
      assertThat(new JdbcTemplate(clone).queryForObject(tables + "?", String.class, "Listed"))
          .isEqualToIgnoringCase("Listed");
      assertThat(column(clone, tables + "'mysql'")).contains("user");
      assertThat(clone.getConnection().getMetaData().getTables("Listed", null, "item", null).next())
          .isFalse();
    }
  }

  @Test
  void anEmptyDatabaseIsNotUsedIfAViewOrATriggerCanWriteToAnother() throws SQLException {
    DataSource neighbor = database("written", ITEM, ROW);
    DataSource source =
        new DriverManagerDataSource(createWithUser("writer", false), "writer", PASSWORD);
    DataSource root = database("writer", ITEM, "grant all on written.* to writer@'127.0.0.1'");
    DatabaseContract.Use insert = database -> script(database, ROW);

    script(root, "create view total as select count(*) as n from written.item");
    assertThat(simulate(source, insert)).anyMatch(caveat -> caveat.contains("reset in place"));

    script(source, "create view far as select n from written.item");
    assertThatThrownBy(() -> simulate(source, insert)).hasMessageContaining("links to other");

    script(
        root,
        "drop view far",
        "create trigger leak after insert on item for each row delete from written.item");
    assertThatThrownBy(() -> simulate(source, insert)).hasMessageContaining("links to other");
    assertThat(column(neighbor, ROWS)).containsExactly("1");
  }

  @Test
  void aDefinerLinksToADatabaseThatTheUserCannotSee() throws SQLException {
    DataSource unseen =
        database("unseen", ITEM, ROW, "create function unseen.f() returns int no sql return 1");
    DataSource source =
        new DriverManagerDataSource(createWithUser("definer", false), "definer", PASSWORD);
    DataSource root =
        database(
            "definer",
            ITEM,
            "create view aliased as select i.n * 1.5 as n from item i where i.n > .5",
            "create view trimmed as select i.n, trim(leading '0' from i.n) as text from item i",
            "create view total as select count(*) as n from unseen.item",
            "create trigger own before update on item for each row if new.n > old.n + .5 then"
                + " set new.n = (select max(u.n) from unseen.item u) * 1.5; end if");
    DatabaseContract.Use insert = database -> script(database, ROW);
    assertThat(simulate(source, insert)).singleElement().asString().contains("reset in place");

    for (String link :
        List.of(
            "trigger far after insert on item for each row delete from unseen.item",
            "trigger far after insert on item for each row begin declare unseen int;"
                + " set @text = 'it''s'; delete from unseen.item; set @text = 'x'; end",
            "view far as select n from unseen.item",
            "view far as select 'it''s' as text, n from unseen.item where n <> 'x'",
            "view far as select unseen.f() as n")) {
      script(root, "create " + link);
      assertThatThrownBy(() -> simulate(source, insert), link)
          .hasMessageContainingAll("links to other", "far, which refers to unseen");
      script(root, link.replaceFirst("(\\w+ far).*", "drop $1"));
    }
    assertThat(column(unseen, ROWS)).containsExactly("1");
  }

  @Test
  void theClauseDecidesWhetherAQualifierNamesAHiddenDatabase() throws SQLException {
    database("far_off", "create table item (n int) engine = MyISAM");
    DataSource source =
        new DriverManagerDataSource(createWithUser("unsure", false), "unsure", PASSWORD);
    String trigger = "create trigger %s after update on item for each row %s";
    DataSource root =
        database(
            "unsure",
            ITEM,
            "create table room (n int, tables int, `show` int, handler int)",
            "create view joined as select straight_join i.n, r.tables from item i join room r",
            trigger.formatted("aliased", "delete r.* from room r where r.n = old.n"),
            trigger.formatted("ranged", "delete from room where tables between 1 and new.n"),
            trigger.formatted("handled", "delete from room where handler is null and n = new.n"),
            trigger.formatted("variable", "set @from = new.n, @table = old.n"),
            trigger.formatted(
                "counted", "update room set tables = tables - new.n, n = 100. * (n)"));
    DatabaseContract.Use insert = database -> script(database, ROW);
    assertThat(simulate(source, insert)).singleElement().asString().contains("reset in place");

    for (String link :
        List.of(
            "update (select 1) one, far_off.item set n = 2",
            "begin\n--\ndelete from far_off.item;\nend",
            "if @show is null then delete from far_off.item; end if",
            "update room a join room b on b.show = 1 join far_off.item f set f.n = 2")) {
      script(root, trigger.formatted("far", link));
      assertThatThrownBy(() -> simulate(source, insert), link)
          .hasMessageContaining("the trigger far, which refers to far_off");
      assertThatThrownBy(() -> simulate(root, insert), link)
          .hasMessageContaining("database far_off");
      script(root, "drop trigger far");
    }
  }

  @Test
  void theRowOfATriggerIsNotTheDatabaseOfTheSameName() throws SQLException {
    DataSource namesake = database("new", ITEM, ROW);
    DataSource source =
        new DriverManagerDataSource(createWithUser("rows_of", false), "rows_of", PASSWORD);
    String trigger = "create trigger %s before insert on item for each row %s";
    DataSource root = database("rows_of");
    script(
        source,
        ITEM,
        "create table log (n int, m int)",
        "create procedure note(n int, m int) insert into log values (n, m)",
        trigger.formatted("assigns", "set new.n = new.n + 0.5 - .5"),
        trigger.formatted("calls", "call note(new.n, new.n)"),
        trigger.formatted("tests", "if truncate(new.n, 0) < 0 then do new.n; end if"),
        trigger.formatted("inserts", "insert into log value (1, new.n)"));
    DatabaseContract.Use insert =
        database -> {
          script(database, ROW);
          assertThat(column(database, "select m from log")).containsExactly("1", "1");
        };
    assertThat(simulate(source, insert)).singleElement().asString().contains("reset in place");
    assertThat(simulate(root, insert)).noneMatch(caveat -> caveat.matches(".*(in place|cloned).*"));

    for (String link :
        List.of(
            "update log, new.item set m = 2",
            "update ignore (log, new.item) set m = 2",
            "update log a join log b on case when new.n then 1 end, new.item set a.m = 2",
            "update log ignore index for order by (primary), new.item set m = 2")) {
      script(root, trigger.formatted("far", link));
      assertThatThrownBy(() -> simulate(source, insert), link)
          .hasMessageContaining("the trigger far, which refers to new");
      assertThatThrownBy(() -> simulate(root, insert), link).hasMessageContaining("database new");
      script(root, "drop trigger far");
    }
    assertThat(column(namesake, ROWS)).containsExactly("1");
    script(root, "drop database new");
  }

  @Test
  void aResetKeepsATriggerThatTheUserCouldNotCreateAgain() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("keeper", false), "keeper", PASSWORD);
    String trigger =
        "create trigger twice before insert on item for each row set new.n = new.n * 2";
    DataSource root = database("keeper", ITEM, trigger);
    String triggers =
        "select trigger_name from information_schema.triggers where trigger_schema = 'keeper'";
    DatabaseContract.Use insert =
        database -> {
          script(database, ROW);
          assertThat(column(database, ROWS)).containsExactly("2");
        };

    assertThatThrownBy(() -> simulate(source, insert))
        .hasMessageContainingAll("trigger twice", "DEFINER=`root`", "has not been dropped");
    assertThat(column(root, triggers)).containsExactly("twice");
    assertThat(column(root, "show tables")).containsExactly("item");

    script(source, "drop trigger twice", trigger);
    simulate(source, insert);

    System.setProperty(InPlace.PROPERTY, "keeper");
    try {
      simulate(root, insert);
    } finally {
      System.clearProperty(InPlace.PROPERTY);
    }
    assertThat(column(root, triggers)).containsExactly("twice");
  }

  @Test
  void aResetKeepsATriggerThatHasOutlivedAColumn() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("outlived", false), "outlived", PASSWORD);
    script(
        source,
        ITEM,
        "create table unused (n int, gone int)",
        "create trigger stale before insert on unused for each row set new.gone = 1",
        "alter table unused drop column gone");

    assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
        .hasMessageContainingAll("trigger stale", "unused has no column gone");

    script(source, "drop trigger stale");
    assertThat(simulate(source, database -> script(database, ROW))).isNotEmpty();
  }

  @Test
  void aResetKeepsTheCollationOfATrigger() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("collated", false), "collated", PASSWORD);
    script(
        source,
        ITEM,
        "set collation_connection = utf8mb4_bin",
        "create trigger compares before insert on item for each row set new.n = ('a' = 'A')");

    simulate(source, database -> script(database, ROW));

    script(source, "delete from item", ROW);
    assertThat(column(source, ROWS)).containsExactly("0");
  }

  @Test
  void aTriggerKeepsAnEarlierCollationOfItsDatabase() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("altered", false), "altered", PASSWORD);
    String trigger =
        "create trigger compares before insert on item for each row"
            + " begin declare i int; declare u, v char default 'A'; set new.n = (v = 'a'); end";
    script(source, ITEM, "alter database altered collate utf8mb4_bin", trigger);
    script(source, "alter database altered collate utf8mb4_general_ci");

    DataSource root = database("altered");
    // The second seed has the trigger that the reset has recreated.
    Simulation.seeds(2)
        .explore(run -> {
          DataSource clone = run.jdbc(root);
          script(clone, ROW);
          assertThat(column(clone, ROWS)).containsExactly("0");
          assertThat(column(clone, "select @@collation_database"))
              .containsExactly("utf8mb4_general_ci");
        });
    assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
        .hasMessageContainingAll("trigger compares", "from utf8mb4_bin", "drop and create");

    script(source, "drop trigger compares", trigger);
    assertThat(simulate(source, database -> script(database, ROW))).isNotEmpty();
  }

  @Test
  void aRefusedTriggerThatIsRecreatedAsAdvisedKeepsItsOrder() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("advised", false), "advised", PASSWORD);
    String adds = "create trigger adds before insert on item for each row %s set new.n = new.n + 1";
    script(
        source,
        ITEM,
        "alter database advised collate utf8mb4_bin",
        adds.formatted(""),
        "alter database advised collate utf8mb4_general_ci",
        "create trigger scales before insert on item for each row set new.n = new.n * 10");
    assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
        .hasMessageContainingAll("trigger adds", "from utf8mb4_bin", "same timing", "PRECEDES");

    script(source, "drop trigger adds", adds.formatted("precedes scales"));
    simulate(source, database -> script(database, ROW));

    script(source, ROW);
    assertThat(column(source, ROWS)).containsExactly("20");
  }

  @Test
  void aTriggerCanUseTheCollationOfItsDatabaseWithoutAVariable() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("indirect", false), "indirect", PASSWORD);
    script(source, ITEM);
    List<String> bodies = new ArrayList<>(List.of("set new.n = length(@@collation_database)"));
    bodies.add(
        "set new.n = (select v = 'a' from json_table('[\"A\"]', '$[*]'"
            + " columns (v char(1) path '$')) letters)");
    if (isMariadb()) {
      bodies.add("begin declare c cursor(p char) for select p = 'a'; end");
    }
    for (String body : bodies) {
      script(
          source,
          "alter database indirect collate utf8mb4_bin",
          "create trigger reader before insert on item for each row " + body,
          "alter database indirect collate utf8mb4_general_ci");
      assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
          .hasMessageContainingAll("trigger reader", "from utf8mb4_bin");
      script(source, "drop trigger reader");
    }
  }

  @Test
  void aTriggerKeepsTheBytesOfItsStrings() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("encoded", false), "encoded", PASSWORD);
    String trigger =
        "create trigger sized before insert on item for each row set new.n = length(N'é')";
    DatabaseContract.Use insert = database -> script(database, ROW);
    script(
        source,
        ITEM,
        "set session_track_system_variables = ''",
        "set character_set_client = latin1",
        trigger);

    assertThatThrownBy(() -> simulate(source, insert))
        .hasMessageContainingAll("trigger sized", "from latin1 to UTF-8");
    assertThat(simulate(database("encoded"), insert))
        .anyMatch(caveat -> caveat.contains("the latin1 strings of the trigger sized"));

    script(source, "drop trigger sized", trigger);
    assertThat(simulate(source, insert)).noneMatch(caveat -> caveat.contains("latin1"));
  }

  @Test
  void aBackslashThatIsNoEscapeHidesNoDatabase() throws SQLException {
    DataSource neighbor = database("slashed", ITEM, ROW);
    DataSource source =
        new DriverManagerDataSource(createWithUser("literal", false), "literal", PASSWORD);
    DataSource root = database("literal", ITEM);
    String mode = "set sql_mode = 'NO_BACKSLASH_ESCAPES'";
    String write = "update (select '\\') a, slashed.item, (select '\\') b set n = 2";
    DatabaseContract.Use insert = database -> script(database, ROW);

    assertThatThrownBy(() -> simulate(root, clone -> script(clone, mode, write)))
        .hasMessageContaining("may write to the database slashed");
    simulate(root, clone -> script(clone, "do 'it\\'s slashed.item'"));
    String ambiguous = "select '\\' from literal.item -- the item's path";
    assertThatThrownBy(() -> simulate(root, clone -> script(clone, mode, ambiguous)))
        .hasMessageContainingAll("The SQL mode decides", "as a parameter");
    String inBothModes = "update slashed.item set n = length('Bob\\'s slashed.item #1')";
    assertThatThrownBy(() -> simulate(root, clone -> script(clone, inBothModes)))
        .hasMessageContaining("may write to the database slashed");
    database("commented", ITEM);
    String byMode =
        "update item t join item u on t.n = 'C:\\' join slashed.item v set v.n = 2"
            + " -- it's not commented.item";
    assertThatThrownBy(() -> simulate(root, clone -> script(clone, mode, byMode)))
        .hasMessageContaining("The SQL mode decides");
    String harmless = "do 'Bob\\'s slashed.item #1'";
    assertThatThrownBy(() -> simulate(root, clone -> script(clone, harmless)))
        .hasMessageContainingAll("cannot tell", "as two quotes");
    simulate(root, clone -> script(clone, harmless.replace("\\'", "''")));
    List<String> direct = withBackslash(root, mode, "select ?");
    simulate(
        root,
        clone -> {
          script(clone, ROW);
          assertThat(withBackslash(clone, mode, ambiguous.replace("'\\'", "?"))).isEqualTo(direct);
        });

    script(root, mode, "create trigger far after insert on item for each row " + write);
    assertThatThrownBy(() -> simulate(source, insert))
        .hasMessageContaining("the trigger far, which refers to slashed");
    assertThatThrownBy(() -> simulate(root, insert)).hasMessageContaining("database slashed");
    assertThat(column(neighbor, ROWS)).containsExactly("1");
  }

  /** Connector/J escapes a parameter for the SQL mode with which the connection started. */
  private static List<String> withBackslash(DataSource source, String mode, String query)
      throws SQLException {
    try (Connection connection = source.getConnection()) {
      update(connection, mode);
      return column(connection, query, "\\");
    }
  }

  @Test
  void theBoundsOfAPeriodAreExpressions() throws SQLException {
    assumeTrue(isMariadb(), "MySQL has no periods");
    DataSource source =
        new DriverManagerDataSource(createWithUser("periods", false), "periods", PASSWORD);
    script(
        source,
        ITEM,
        "create table price (first date, last date, period for valid (first, last))",
        "create table change_of_price (day date)",
        "create trigger cuts after update on change_of_price for each row"
            + " delete from price for portion of valid from new.day to '2100-01-01'");

    assertThat(simulate(source, database -> script(database, ROW)))
        .singleElement()
        .asString()
        .contains("reset in place");
  }

  @Test
  void aTriggerReturnsFromAJournalWithoutCollationsOrTheErrorNamesTheJournal() throws SQLException {
    DataSource source =
        database(
            "journaled",
            "create table synod_simulation (place int primary key, table_name text,"
                + " trigger_name text, modes text, definition longtext)",
            "insert into synod_simulation values (0, 'item', 'seven', '',"
                + " 'create trigger seven before insert on item for each row set new.n = 7')");
    try (Connection connection = source.getConnection()) {
      MysqlTriggers triggers = new MysqlTriggers(new Control(connection));
      assertThatThrownBy(() -> triggers.repair(table -> true))
          .hasMessageContainingAll("trigger seven", "table synod_simulation has the definitions");
      script(source, ITEM);
      triggers.repair(table -> true);
    }
    script(source, ROW);
    assertThat(column(source, ROWS)).containsExactly("7");
  }

  @Test
  void aSequenceOfAnotherDatabaseIsALink() throws SQLException {
    assumeTrue(isMariadb(), "MySQL has no sequences");
    database("num$bers", "create sequence ids");
    DataSource source =
        new DriverManagerDataSource(createWithUser("drawer", false), "drawer", PASSWORD);
    String trigger = "create trigger %s before insert on item for each row set new.n = (select %s)";
    DataSource root =
        database(
            "drawer",
            ITEM,
            trigger.formatted("called", "nextval(num$bers.ids)"),
            trigger.formatted("standard", "next value for num$bers.ids"));
    assertThatThrownBy(() -> simulate(root, database -> script(database, ROW)))
        .hasMessageContainingAll("trigger called", "database num$bers");
    String oracleSyntax = "select num$bers.ids.nextval";
    assertThatThrownBy(
            () -> simulate(database("oracle"), database -> column(database, oracleSyntax)))
        .hasMessageContaining("may write to the database num$bers");

    script(root, "create table numbered (n int default nextval(num$bers.ids))");
    assertThatThrownBy(() -> simulate(source, database -> script(database, ROW)))
        .hasMessageContainingAll("column numbered.n", "trigger called", "trigger standard");
  }

  @Test
  void aForeignKeyThatCascadesIntoAnotherDatabaseIsALinkEvenIfTheUserCannotSeeIt()
      throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("up$per", false), "up$per", PASSWORD);
    script(
        source,
        "create table item (n int primary key)",
        "create table own (n int, foreign key (n) references item (n) on delete cascade)");
    String child = "create table %s (n int, foreign key (n) references up$per.item (n) %s)";
    DataSource root = database("below", child.formatted("restricted", ""));
    DatabaseContract.Use insert = database -> script(database, ROW);
    assertThat(simulate(source, insert)).singleElement().asString().contains("reset in place");

    for (String action : List.of("on delete cascade", "on update set null")) {
      script(root, "drop table if exists child", child.formatted("child", action));
      assertThatThrownBy(() -> simulate(source, insert), action)
          .hasMessageContaining("a cascading foreign key of the table below.child");
    }

    script(root, "revoke process on *.* from up$per@'127.0.0.1'");
    try (Connection connection = source.getConnection()) {
      DatabaseLinks links = MysqlLinks.find(new Control(connection));
      // MySQL shows the foreign keys of InnoDB's dictionary to every user.
      assertThat(isMariadb() ? links.unchecked() : links.found())
          .singleElement()
          .asString()
          .contains("foreign key", isMariadb() ? "PROCESS privilege" : "below.child");
    }
    script(root, "grant all on below.* to up$per@'127.0.0.1'");
    assertThatThrownBy(() -> simulate(source, insert)).hasMessageContaining("below.child");
  }

  @Test
  void aTestWithoutACloneNamesTheDefinitionsThatMayHideALink() throws SQLException {
    DataSource source =
        new DriverManagerDataSource(createWithUser("un_read", false), "un_read", PASSWORD);
    DataSource root = database("un_read", ITEM, "create view near as select n from item");
    DatabaseContract.Use insert = database -> script(database, ROW);
    script(source, "create procedure own() select 1");
    assertThat(simulate(source, insert)).noneMatch(caveat -> caveat.contains("another database"));

    script(source, "create procedure built() prepare step from @text");
    script(
        root,
        "create procedure of_root() select 1",
        "revoke trigger, show view on un_read.* from un_read@'127.0.0.1'");

    assertThat(simulate(source, insert))
        .filteredOn(caveat -> caveat.contains("another database"))
        .containsExactlyInAnyOrder(
            "whether the dynamic SQL of the procedure built wrote to another database",
            "whether the procedure of_root, which the user may not read, wrote to another database",
            "whether the view near, which the user may not read, wrote to another database",
            "whether a trigger, which the user cannot see without the TRIGGER privilege, wrote to"
                + " another database");

    script(root, "revoke execute on un_read.* from un_read@'127.0.0.1'");
    assertThat(simulate(source, insert)).anyMatch(caveat -> caveat.contains("EXECUTE privilege"));
  }

  @Test
  void anotherDatabaseCanOnlyBeRead() throws SQLException {
    DataSource neighbor = database("neighbor", ITEM, ROW);
    DataSource source =
        database("reader", ITEM, ROW, "create view far as select n from neighbor.item");
    try (Sandbox sandbox = Sandbox.within(null);
        Connection clone = SimulatedDataSource.of(source, () -> sandbox).getConnection()) {
      assertThat(update(clone, "insert into item select n from neighbor.item")).isOne();
      for (String write :
          List.of(
              "use neighbor",
              "delete b from item a join neighbor.item b",
              "--\ndelete from neighbor.item",
              "lock tables item as neighbor read, neighbor.item write",
              "optimize tables item, neighbor.item",
              "repair local tables item, neighbor.item",
              "truncate neighbor.item")) {
        assertThatThrownBy(() -> update(clone, write)).hasMessageContaining("database neighbor");
      }
      assertThatThrownBy(() -> clone.setCatalog("neighbor"))
          .hasMessageContaining("database neighbor");
      assertThatThrownBy(() -> update(clone, "delete from far"))
          .hasMessageContaining("not updatable");
    }
    script(
        source, "create trigger leak after delete on item for each row delete from neighbor.item");
    assertThatThrownBy(() -> simulate(source, CloneContract::deleteTheRow))
        .hasMessageContainingAll("trigger leak", "database neighbor");
    assertThat(column(neighbor, ROWS)).containsExactly("1");
  }
}
