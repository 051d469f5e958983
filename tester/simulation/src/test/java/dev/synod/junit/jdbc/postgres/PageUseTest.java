package dev.synod.junit.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Markers;
import dev.synod.junit.simulation.database.Servers;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

@RequiresTool("pg_ctlcluster")
class PageUseTest {

  @Test
  void rowsKeepTheirOrderAlthoughFewResetsTruncate() throws SQLException {
    try (Connection connection = DriverManager.getConnection(Servers.postgres("pages"))) {
      Control control = new Control(connection);
      control.execute("create table item (id int primary key, stock int)");
      control.execute("insert into item values (3, 0), (1, 0), (2, 0)");
      PostgresData data = new PostgresData(control, new Markers(control, true));
      data.check();
      data.copy();
      data.reusePages();
      Set<String> files = new HashSet<>();

      for (int run = 0; run < 200; run++) {
        assertThat(control.column("select id + stock from item")).containsExactly("3", "1", "2");
        control.execute("update item set stock = 5 where id = 3");
        assertThat(control.column("select id from item")).containsExactly("1", "2", "3");
        files.add(control.value("select pg_relation_filenode('item')"));
        data.reset(Set.of("item"), List.of());
      }

      assertThat(files).hasSizeBetween(2, 20);
    }
  }
}
