package dev.synod.core.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlShapeTest {

  private static SqlShape only(Tokens.Syntax syntax, String sql, String... parameters) {
    List<SqlShape> shapes = SqlShape.of(new Tokens(sql, syntax), List.of(parameters));
    assertThat(shapes).hasSize(1);
    return shapes.getFirst();
  }

  private static SqlShape only(String sql) {
    return only(Tokens.Syntax.STANDARD, sql);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          select a.id from account a, transfer t where t.account_id = a.id | SELECT account transfer
          select extract(year from created) from invoice where id = 1 | SELECT invoice
          select 1 from db.s.a join b using (id), c where x is distinct from y | SELECT a b c
          select (replace(x, y, z)) from a, b for update of a, b nowait | SELECT a b
          update note set body = $$a; delete from invoice$$ where id = 1 | UPDATE note
          with old as (select id from a) update b set n = 1 | UPDATE b a
          insert into a (x, y) values (1, 2) on duplicate key update x = 1, y = 2 | INSERT a
          insert into a (x) values (1) on conflict (x) do update set x = 1, y = 2 | INSERT a
          select id from final table (insert into a (x, y) values (1, 2)) | INSERT a
          delete x from a x join b on x.id = b.id | DELETE a b
          """)
  @Large
  void findsTheVerbAndTheTables(String sql, String expected) {
    SqlShape shape = only(sql);

    assertThat(shape.verb() + " " + String.join(" ", shape.tables())).isEqualTo(expected);
  }

  @Test
  void aBackslashEscapesInTheTextOfMysqlButNotInAParameter() {
    String sql = "update note set path = ?, body = 'it\\'s; delete from invoice' where id = ?";
    SqlShape shape = only(Tokens.Syntax.MYSQL, sql, "'C:\\'", "-1");

    assertThat(shape.assignments()).containsOnlyKeys("path", "body").containsValue("'C:\\'");
    assertThat(shape.rows().in("note")).isEqualTo(Map.of("id", Set.of("-1")));
  }

  @Test
  void onlyALockClauseMakesALockingRead() {
    assertThat(only("select share from holding where id = 1").locking()).isFalse();
    assertThat(only("select id from holding for share").locking()).isTrue();
    assertThat(only("select id from holding lock in share mode").locking()).isTrue();
  }

  @Test
  void onlyComparisonsThatAllRowsSatisfyIdentifyRows() {
    String sql = "select 1 from a x, b where x.p in (1, 2) and (q = 3 or r = 4) and b.s = 5";

    assertThat(only(sql).rows().in("a")).isEqualTo(Map.of("p", Set.of("1", "2")));
    assertThat(only(sql + " or t = 6").rows().in("a")).isEmpty();
  }
}
